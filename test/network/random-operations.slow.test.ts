import { afterAll, beforeAll, expect, test } from 'vitest';
import type { UserId } from '../../src/events/ids.ts';
import { readHomeTimeline } from '../../src/network/feeds/timelines/home.ts';
import { readChannelTimeline } from '../../src/network/feeds/timelines/queries.ts';
import { verifyWithModel } from '../support/model/verify-with-model.ts';
import { startWholeSystem, type WholeSystem } from '../support/whole-system.ts';
import { verifySystem } from '../../src/operations/verify/verify-system.ts';
import { directWrites } from '../support/direct-writes.ts';
import { gql } from '../support/graphql-client.ts';
import { serverKey } from '../support/server-api.ts';
import { actAtRandom, channelMutations, type Summary } from './random-users.ts';
import { seed } from '../support/seeds.ts';
import { readAll } from '../support/whole-log.ts';

/** Set `STARLING_OPERATIONS=10000` for a longer run. */
const operations = Number(process.env['STARLING_OPERATIONS'] ?? 1_300);
const quiet = { signal: new AbortController().signal, report: () => undefined };

let system: WholeSystem;
beforeAll(async () => (system = await startWholeSystem({ secondGateway: true, serverKeys: serverKey })));
afterAll(() => system?.stop());

test(
  `the read models match the log after ${operations} random operations by 50 users, and a replay builds the same rows (STARLING_SEED=${seed})`,
  async () => {
    const { counts, users, channelIds } = await actAtRandom(system.urls, { seed, users: 50, operations });
    expect(Object.keys(counts).length).toBeGreaterThan(10 + Object.keys(channelMutations).length);
    const { send } = directWrites(system.node);
    const [suspended, deleted] = [users[3]!, users[4]!];
    await send(suspended.handle, { type: 'SuspendAccount', byOperator: true });
    await send(deleted.handle, { type: 'DeleteAccount' });
    await system.caughtUp();
    const { log, readSide } = system.node;
    const types = (await readAll(log)).flatMap(({ events }) => events.map(({ type }) => type));
    expect(types).toEqual(expect.arrayContaining(['PostRemoved', 'PostRestored', 'PostPurged']));
    expect(await verifyWithModel(log, readSide!.database)).toEqual([]);
    // With a small sample, `verify` loads only some rows into memory, which must include the channels of those users.
    const { faults } = await verifySystem({ log, database: readSide!.database }, { sample: { users: 12, seed } }, quiet);
    expect(faults.filter(({ count }) => count > 0)).toEqual([]);
    await compareGateway({ users: users.filter((user) => user !== suspended && user !== deleted), channelIds });
    const replayed = await system.runOperation({ job: 'replay', arguments: {} }, quiet);
    expect(replayed).toMatchObject({ projections: [{ outcome: 'equal' }, { outcome: 'equal' }, { outcome: 'equal' }] });
  },
  operations * 400 + 400_000,
);

/** `verify` loads a new index, whereas a gateway's index has been updated by each event. */
async function compareGateway({ users, channelIds }: Pick<Summary, 'users' | 'channelIds'>): Promise<void> {
  const [{ database }, logId] = [system.node.readSide!, system.node.log.id];
  const range = { take: 'first', count: 100 } as const;
  const idsOf = (page: { edges: { node: { id: string } }[] } | undefined) => page?.edges.map(({ node }) => node.id) ?? [];
  for (const [index, { handle, token }] of users.entries()) {
    const ask = (field: string) => gql(system.urls[index % 2]!, `{ ${field} }`, {}, token);
    const { viewer, homeTimeline } = await ask('viewer { id } homeTimeline(first: 100) { edges { node { id } } }');
    const home = await readHomeTimeline(database, logId, viewer.id, range, { channelReplies: true });
    expect(idsOf(homeTimeline), `the home timeline of ${handle}`).toEqual(home.rows.map(({ id }) => id));
    for (const channelId of index < 12 ? channelIds : []) {
      const { channel } = await ask(`channel(id: "${channelId}") { posts(replies: true, first: 100) { edges { node { id } } } }`);
      const page = await readChannelTimeline(database, logId, viewer.id, channelId as UserId, 'all', range);
      expect(idsOf(channel?.posts), `${channelId}, as ${handle} sees it`).toEqual(page.rows.map(({ id }) => id));
    }
  }
}
