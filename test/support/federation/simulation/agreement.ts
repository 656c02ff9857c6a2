import { isDeepStrictEqual } from 'node:util';
import { isRetracted } from '../../../../src/network/federation/delivery/ledger/queries.ts';
import { live } from '../../../../src/network/model/sql/live-schema.ts';
import { runRechecks } from '../rechecks.ts';
import type { SimulatedSite } from './site.ts';
import type { World } from './world.ts';

// After any interruption, each site must end with the current state of each follow, block, profile and post that it has.

type Comparison = (world: World, site: SimulatedSite) => Promise<string[]>;

/** A follow or a block is stored by the sites of both its users. */
function comparePairs<Pair extends Record<string, string>>(
  verb: string,
  read: (site: SimulatedSite, world: World) => Promise<Pair[]>,
): Comparison {
  return async (world, site) => {
    const found: string[] = [];
    for (const pair of await read(site, world)) {
      const users = Object.values(pair);
      const other = users.map((user) => world.siteOf(user)).find((each) => each !== site);
      if (other && !(await read(other, world)).some((each) => isDeepStrictEqual(each, pair)))
        found.push(`only ${site.host} has ${users.join(` ${verb} `)}`);
    }
    return found;
  };
}

const readOriginals = async (world: World) =>
  (await Promise.all(world.sites.map(async (site) => (await site.readPosts()).filter(({ author }) => site.users.includes(author))))).flat();

export const follows = comparePairs('following', (site) => site.readFollows());

/** A Reject names the latest Follow that its sender has. The follower's site ignores it if it takes that one for an earlier follow. */
export const followIds: Comparison = async (world, site) => {
  const latest = await site.query<{ follower: string; actorUri: string; uri: string }>(
    `select distinct on (follower, followee) remote.handle as follower, actors.uri as "actorUri", ledger.uri
    from ${live}.follows join ${live}.users remote on remote.id = follower join ${live}.users member on member.id = followee
      join ${live}.remote_actors actors on actors.user_id = follower
      join starling.federation_ledger ledger on (ledger.user_id, kind, target) = (follower, 'Follow', member.handle) and undone_by is null
    order by follower, followee, received_at desc`,
  );
  const found: string[] = [];
  for (const { follower, ...follow } of latest)
    if (await isRetracted(world.siteOf(follower).system.services.database, follow))
      found.push(`${site.host} could not remove ${follower}, whose site has replaced ${follow.uri}`);
  return found;
};

export const blocks = comparePairs('blocking', async (site, { lostBlockers }) =>
  (await site.readBlocks()).filter(({ blocker }) => !lostBlockers.has(blocker)),
);

export const deletions: Comparison = async (world, site) => {
  const existing = new Set([...world.lostPosts, ...(await readOriginals(world)).map(({ text }) => text)]);
  return (await site.readPosts()).filter(({ text }) => !existing.has(text)).map(({ text }) => `${site.host} still has "${text}"`);
};

/** A server gets the edit of a followers-only post only while it has a follower. */
export const edits: Comparison = async (world, site) => {
  const [originals, found] = [await readOriginals(world), new Array<string>()];
  for (const { text, author, warning } of await site.readPosts()) {
    if (!originals.some((each) => each.text === text && each.warning !== warning)) continue;
    const [then, now] = [world.followersAtEdit.get(text), await world.siteOf(author).readFollowers(author)];
    const hasKeptFollower = now.some((each) => site.users.includes(each.follower) && then?.some(({ place }) => place === each.place));
    if (text.startsWith('public') || hasKeptFollower) found.push(`${site.host} has an old version of "${text}"`);
  }
  return found;
};

export const profiles: Comparison = async (world, site) => {
  const found: string[] = [];
  for (const profile of await site.readProfiles())
    if (!(await world.siteOf(profile.user).readProfiles()).some((each) => isDeepStrictEqual(each, profile)))
      found.push(`${site.host} has an old profile of ${profile.user}`);
  return found;
};

/** Returns what the sites disagree about. */
export async function findDisagreements(world: World, comparisons: readonly Comparison[]): Promise<string[]> {
  return (await Promise.all(world.sites.flatMap((site) => comparisons.map((compare) => compare(world, site))))).flat();
}

export async function checkAgreement(world: World, comparisons: readonly Comparison[]): Promise<void> {
  // An answer can depend on an activity that is itself waiting for a retry.
  for (let round = 0; ; round += 1) {
    const disagreements = await findDisagreements(world, comparisons);
    if (disagreements.length === 0) return;
    if (round === 5) world.fail(disagreements.join('\n'));
    await world.retry();
    // A site ignores the edits of an account that it has suspended, and checks its posts slowly once that has ended.
    if (round === 2) for (const { system } of world.sites) await runRechecks(system);
  }
}
