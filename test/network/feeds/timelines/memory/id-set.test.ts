import { expect, test } from 'vitest';
import { IdSet } from '../../../../../src/network/feeds/timelines/hydration/id-set.ts';
import { newPostId } from '../../../../../src/network/model/values/post-id.ts';
import { systemClock } from '../../../../../src/platform/clock.ts';
import { seededRandom } from '../../../../../src/platform/random.ts';
import { oneOf } from '../../../../api/graphql/generate-operation.ts';
import { seed } from '../../../../support/seeds.ts';

const countMax = 8;

test(`it answers like a Set, except for unchanged ids below a full read (STARLING_SEED=${seed})`, () => {
  const random = seededRandom(seed);
  const clock = { ...systemClock, now: () => Date.UTC(2026, 0) + Math.floor(random.float() * 4) };
  for (let size = 0; size < 3 * countMax; size += 1) {
    const ids = Array.from({ length: 4 * countMax }, () => newPostId(clock, random));
    const expected = new Set(ids.slice(0, size));
    const read = [...expected].toSorted().toReversed().slice(0, countMax);
    const unknown = new Set(ids.filter((id) => read.length === countMax && id < read.at(-1)!));
    const set = new IdSet(read.join(''), countMax);
    expect(set.isEmpty).toBe(size === 0);
    for (let step = 0; step < 20; step += 1) {
      expect(ids.map((id) => set.has(id))).toEqual(ids.map((id) => (unknown.has(id) ? undefined : expected.has(id))));
      const [id, isMember] = [oneOf(ids, random), random.float() < 0.5];
      set.set(id, isMember);
      expected[isMember ? 'add' : 'delete'](id);
      unknown.delete(id);
    }
  }
});

test('a change that is undone takes no memory', () => {
  const [set, id] = [new IdSet('', countMax), newPostId(systemClock, seededRandom(seed))];
  set.set(id, true);
  expect(set.isEmpty).toBe(false);
  set.set(id, false);
  expect(set.isEmpty).toBe(true);
});
