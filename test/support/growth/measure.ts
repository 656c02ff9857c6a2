import { depths } from '../../../src/network/feeds/timelines/hydration/viewer-row.ts';
import { measureDatabaseCost, totalCost, type DatabaseCost } from '../database-cost.ts';
import { channelSearchProbes } from './channel-search.ts';
import { createOwners, growCollections } from './collections.ts';
import { channelActivityProbes } from './channel-activity.ts';
import { filterProbes } from './filters.ts';
import { graphqlProbes } from './graphql-probes.ts';
import { mutationProbes } from './mutation-probes.ts';
import { disableAutovacuum, planAsLargeSite } from './planner.ts';
import type { Probe } from './probe.ts';
import { rankedFeedProbes } from './ranked-feeds.ts';
import { routeProbes } from './route-probes.ts';
import { Site } from './site.ts';
import { removalProbes } from './removals.ts';
import { threadFollowProbes } from './thread-follows.ts';
import { notificationGroupProbes } from './notification-groups.ts';

/** Badges stop counting at 100, so even the small collections must be larger than that. */
export const sizes = { small: 120, large: 1_200 } as const;

/** Writes come last, because they change the first pages. */
export const probes: readonly Probe[] = [
  ...graphqlProbes,
  ...channelActivityProbes,
  ...channelSearchProbes,
  ...filterProbes,
  ...removalProbes,
  ...threadFollowProbes,
  ...notificationGroupProbes,
  ...rankedFeedProbes,
  ...routeProbes,
  ...mutationProbes,
];

type Measure = 'statements' | 'buffers' | 'rows';

/** Smaller costs are rounded up to these, because one more lookup or index level could double them. */
const floors: Readonly<Record<Measure, number>> = { statements: 5, buffers: 40, rows: 20 };

export interface Growth {
  readonly name: string;
  readonly small: DatabaseCost;
  readonly large: DatabaseCost;
  readonly exemption: string | undefined;
}

/** Starts a node in the new data directory `data`, and measures the probes at both sizes. */
export async function measureGrowth(data: string, chosen = probes): Promise<Growth[]> {
  const site = new Site(data);
  try {
    await site.start();
    await disableAutovacuum(site.database);
    await createOwners(site);
    const small = await measureAt(site, sizes.small, chosen);
    await site.restart({ caches: true });
    const large = await measureAt(site, sizes.large, chosen);
    return chosen.map((probe) => ({ name: probe.name, exemption: probe.exemption, small: small.get(probe)!, large: large.get(probe)! }));
  } finally {
    await site.stop();
  }
}

export function ratioOf({ small, large }: Growth, measure: Measure): number {
  return Math.max(large[measure], floors[measure]) / Math.max(small[measure], floors[measure]);
}

/** The highest ratio of buffer accesses among the probes that are not exempt. */
export function worstGrowth(results: readonly Growth[]): { readonly name: string; readonly ratio: number } {
  const ratios = results.filter(({ exemption }) => !exemption).map((growth) => ({ name: growth.name, ratio: ratioOf(growth, 'buffers') }));
  return ratios.toSorted((a, b) => b.ratio - a.ratio)[0]!;
}

async function measureAt(site: Site, size: number, chosen: readonly Probe[]): Promise<Map<Probe, DatabaseCost>> {
  const costs = new Map<Probe, DatabaseCost>();
  await growCollections(site, size);
  await planAsLargeSite(site.database, size);
  for (const probe of chosen) if (probe.caches) costs.set(probe, await measureProbe(site, probe));
  await site.restart({ caches: false });
  for (const probe of chosen) if (!probe.caches) costs.set(probe, await measureProbe(site, probe));
  return costs;
}

/** Counts each statement in the repetition where it cost least, because cold caches and background jobs can only add work. */
async function measureProbe(site: Site, probe: Probe): Promise<DatabaseCost> {
  const costs: DatabaseCost[] = [];
  try {
    const read = probe.isWrite ? undefined : await probe.prepare(site);
    // A viewer's cached row grows by one step for each request that needs more of it.
    const repetitions = read ? (probe.caches ? depths.length + 1 : 2) : 3;
    while (costs.length < repetitions) costs.push(await measureDatabaseCost(site, read ?? (await probe.prepare(site))));
  } catch (cause) {
    throw new Error(`cannot measure "${probe.name}" with ${site.size} items`, { cause });
  }
  const texts = new Set(costs[0]!.details.map(({ text }) => text));
  const cheapestOf = (text: string) =>
    costs
      .map(({ details }) => totalCost(details.filter((each) => each.text === text)))
      .toSorted((a, b) => a.buffers - b.buffers || a.statements - b.statements)[0]!;
  return totalCost([...texts].flatMap((text) => cheapestOf(text).details));
}
