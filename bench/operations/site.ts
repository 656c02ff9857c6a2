import { join } from 'node:path';
import { live } from '../../src/network/model/sql/live-schema.ts';
import { createOwners, growCollections } from '../../test/support/growth/collections.ts';
import { disableAutovacuum } from '../../test/support/growth/planner.ts';
import { serverKey, type Site } from '../../test/support/growth/site.ts';
import { writePopulation } from '../population.ts';
import { addHistory } from '../traffic/history.ts';

/** No other scenario uses this seed. */
const seed = 7;
const usersPerItem = 10;

/**
 * Fills a new site with a generated network, and adds the growth test's collections with `size` items each. Unlike in that test, caches are
 * on, and PostgreSQL plans with the true statistics.
 */
export async function fillSite(site: Site, folder: string, size: number): Promise<void> {
  await site.start();
  site.tokens.set('server', serverKey);
  site.ids['host'] = new URL(site.running.node.url!).host;
  const users = size * usersPerItem;
  const files = await writePopulation(join(folder, 'input'), users, seed);
  await site.running.runOperation({ job: 'import', arguments: files }, { signal: new AbortController().signal, report: () => undefined });
  const history = { likes: 3 * users, reposts: users / 2, replies: users / 2 };
  await addHistory(site.running.node, history, () => site.caughtUp());
  const popular = await site.database.query<{ id: string }>({
    text: `select id from ${live}.users order by follower_count desc limit ${Math.ceil(size / 5)}`,
  });
  await createOwners(site);
  await site.query('root', 'mutation { setJoining(way: OPEN) { __typename } }');
  for (const { id } of popular) await site.direct.send('reader', { type: 'FollowUser', followeeId: id });
  await growCollections(site, size);
  await disableAutovacuum(site.database);
  await site.database.maintain('vacuum (analyze)', { lockMs: 60_000, statementMs: 120_000 });
  await site.restart({ caches: true });
}
