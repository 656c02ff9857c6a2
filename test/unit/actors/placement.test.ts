import { fc } from '../../support/fast-check.ts';
import { expect, test } from 'vitest';
import { placeShards } from '../../../src/actors/cluster/placement.ts';
import { shardCount } from '../../../src/transport/subjects.ts';

const nodeIds = fc.uniqueArray(fc.stringMatching(/^[0-9a-f]{12}$/), { minLength: 1, maxLength: 12 });

test('assigns no shards without nodes', () => {
  expect(placeShards([])).toEqual([]);
});

test('assigns each shard one owner, regardless of node order', async () => {
  await fc.assert(
    fc.property(nodeIds, fc.nat(), (ids, turn) => {
      const owners = placeShards(ids);
      expect(owners).toHaveLength(shardCount);
      expect(owners.every((owner) => ids.includes(owner))).toBe(true);
      const cut = turn % ids.length;
      expect(placeShards([...ids.slice(cut), ...ids.slice(0, cut)])).toEqual(owners);
    }),
  );
});

test('moves only the shards of the node that joins or leaves', async () => {
  await fc.assert(
    fc.property(nodeIds, fc.nat(), (ids, which) => {
      const one = ids[which % ids.length]!;
      const without = placeShards(ids.filter((id) => id !== one));
      const all = placeShards(ids);
      expect(all.every((owner, shard) => owner === one || owner === without[shard])).toBe(true);
    }),
  );
});

test('gives each node between about a third of the mean and twice the mean', async () => {
  await fc.assert(
    fc.property(nodeIds, (ids) => {
      const mean = shardCount / ids.length;
      for (const id of ids) {
        const share = placeShards(ids).filter((owner) => owner === id).length;
        // With 12 nodes, the mean share is 21 of 256 with a standard deviation of 4.4. These bounds allow more than four of those.
        expect(share).toBeGreaterThanOrEqual(Math.floor(mean / 3) - 6);
        expect(share).toBeLessThanOrEqual(mean * 2 + 6);
      }
    }),
    { numRuns: 50 },
  );
});

test('never changes, because nodes of different versions must agree', () => {
  expect(placeShards(['a', 'b', 'c']).join('').slice(0, 32)).toMatchInlineSnapshot(`"aabbcaccacbcccccccaccbcacbbbacaa"`);
});
