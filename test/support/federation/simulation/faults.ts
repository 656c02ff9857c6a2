import type { World } from './world.ts';
import type { SimulatedSite } from './site.ts';
import { eventually } from '../../wait-for.ts';
import { live } from '../../../../src/network/model/sql/live-schema.ts';
import { runRechecks } from '../rechecks.ts';
import type { UserId } from '../../../../src/events/ids.ts';
import { seededRandom } from '../../../../src/platform/random.ts';
import { removeFollower, setAccountLocked } from '../../../../src/network/graph/follow-requests/service.ts';
import { followChange, relationPublisher } from '../../../../src/network/federation/delivery/ledger/publisher.ts';
import { enqueueActivities } from '../../../../src/network/federation/delivery/outbox/enqueue.ts';
import { changeProfile, edit } from './actions.ts';
import { findDisagreements, profiles } from './agreement.ts';
import { checkFollowersTask } from '../../../../src/network/federation/activities/agreement/recheck.ts';

/** Begins a fault that keeps `site` from reaching `other`, and returns a function that ends it. */
export type Fault = (world: World, site: SimulatedSite, other: SimulatedSite) => Promise<() => Promise<unknown>>;

async function cutOff(...sites: readonly SimulatedSite[]): Promise<() => Promise<void>> {
  for (const { link } of sites) link.isCut = true;
  return async () => sites.forEach(({ link }) => (link.isCut = false));
}

async function letWeekPass(site: SimulatedSite): Promise<void> {
  const earlier = (column: string): string => `${column} = ${column} - interval '8 days'`;
  await site.query(`update starling.federation_deliveries set ${earlier('expires_at')}`);
  await site.query(
    `update starling.federation_peers set ${earlier('failing_since')}, ${earlier('expires_at')}, ${earlier('delivered_at')}`,
  );
}

/** While such a fault lasts, `site` must send nothing to `other`. Catching up must not send the posts of that time, even if they were edited. */
function silencing(fault: Fault): Fault {
  return async (world, site, other) => {
    const end = await fault(world, site, other);
    const sent = () => other.link.requests.filter(({ from }) => from === site.host).map(({ body }) => body);
    const [before, withheld] = [sent().length, new Array<string>()];
    for (const author of site.users) {
      const text = await world.post(author, 'public');
      await edit(
        world,
        author,
        (await site.readPosts()).find((post) => post.text === text)!,
      );
      withheld.push(text);
    }
    return async () => {
      await world.settle();
      if (sent().length > before) world.fail(`${site.host} has sent ${sent()[before] || 'a fetch'}`);
      await end();
      await world.retry();
      for (const text of withheld) if (sent().some((body) => body.includes(`>${text}<`))) world.fail(`${other.host} was sent "${text}"`);
    };
  };
}

/** These lose nothing that is in a log. */
export const interruptions: Readonly<Record<string, Fault>> = {
  'a members-only period': silencing(async (_, site) => {
    await site.runOperation('members-only', { enabled: true });
    return () => site.runOperation('members-only', { enabled: false });
  }),

  'a pause': silencing(async (_, site) => {
    await site.restart({ federation: false });
    return () => site.restart({ federation: true });
  }),

  'a domain suspension': silencing(async (_, site, { host }) => {
    const countSuspended = async () => (await site.query(`select from ${live}.domain_measures`)).length;
    await site.runOperation('set-domain-rule', {
      domain: host,
      severity: 'suspend',
      rejectMedia: false,
      rejectReports: false,
      dryRun: false,
    });
    await eventually(countSuspended, 'the suspension has begun', 45_000);
    return async () => {
      await letCachesExpire(site);
      await site.runOperation('remove-domain-rule', { domain: host, dryRun: false });
      await eventually(async () => (await countSuspended()) === 0, 'the suspension has ended', 45_000);
    };
  }),

  async 'dropped connections'(world, site, other) {
    const random = seededRandom(world.history.length);
    for (const { link } of [site, other]) link.drop = () => (['request', 'response'] as const)[Math.floor(random.float() * 4)];
    return async () => [site, other].forEach(({ link }) => (link.drop = undefined));
  },

  async 'a dropped connection for each deletion'(world, site, other) {
    other.link.drop = (type) => (type === 'Delete' ? 'request' : undefined);
    return async () => {
      for (const user of site.users) await changeProfile(world, user);
      await liftSuspensions(world);
      const isHeldUp = async () =>
        (await findDisagreements(world, [profiles])).some((each) => site.users.some((user) => each.endsWith(user)));
      await eventually(async () => !(await isHeldUp()), 'the later activities have arrived', 45_000, 200);
      other.link.drop = undefined;
    };
  },

  async 'an outage in which removed followers ask again'(world, site, other) {
    const [reconnect, followee] = [await cutOff(other), world.pick(site.users)];
    await setAccountLocked(site.as(followee), { locked: true });
    const target = other.as(followee).viewerId!;
    for (const handle of other.users) {
      world.note(`${followee} removes ${handle}, whose site sends a new Follow`);
      await removeFollower(site.as(followee), { handle });
      const follow = followChange(other.as(handle).viewerId!, target, true);
      await enqueueActivities(other.system.services, relationPublisher, follow);
    }
    await world.settle();
    return reconnect;
  },

  async "a week's outage"(world, _, other) {
    const reconnect = await cutOff(other);
    return async () => {
      await world.settle();
      for (const each of world.sites) if (each !== other) await letWeekPass(each);
      await reconnect();
    };
  },

  async 'a lost database during an outage'(world, site, other) {
    const reconnect = await cutOff(other);
    return async () => {
      for (const handle of await listSuspended(site)) world.lostBlockers.add(handle);
      await site.loseDatabase();
      await reconnect();
    };
  },

  async 'a backup and its restore during an outage'(world, site, other) {
    const reconnect = await cutOff(other);
    return async () => {
      // What the site accepted after the backup would be lost.
      const reopen = await cutOff(site);
      await world.settle();
      await (
        await site.backUp()
      )();
      await Promise.all([reopen(), reconnect()]);
    };
  },
};

export const olderBackup: Fault = async (world, site) => {
  const restore = await site.backUp();
  return async () => {
    await world.settle();
    // This notes the followers whom the restore will forget.
    await world.checkAudiences();
    const before = await site.readPosts();
    await restore();
    const kept = new Set((await site.readPosts()).map(({ text }) => text));
    for (const { text, author } of before) if (site.users.includes(author) && !kept.has(text)) world.lostPosts.add(text);
  };
};

/** A site fetches a profile when its suspension ends, but distrusts the result for some minutes after an Update. This lets them pass. */
async function letCachesExpire(site: SimulatedSite): Promise<void> {
  await site.query(`update ${live}.remote_actors set last_update = null where user_id in (select user_id from ${live}.absences)`);
}

async function listSuspended(site: SimulatedSite): Promise<string[]> {
  await site.system.caughtUp();
  return (await site.query<{ handle: string }>(`select handle from ${live}.absences join ${live}.users on id = user_id`)).map(
    ({ handle }) => handle,
  );
}

export async function liftSuspensions(world: World): Promise<void> {
  for (const site of world.sites)
    for (const handle of await listSuspended(site)) {
      world.note(`${site.host} restores ${handle}`);
      await letCachesExpire(site);
      await site.runOperation('restore-user', { handle });
    }
}

/** Runs the comparison that follows a restore, and the weekly one of all followers. */
export async function compareSites(world: World): Promise<void> {
  for (const site of world.sites) {
    await runRechecks(site.system);
    for (const { id } of await site.query<{ id: UserId }>(`select user_id as id from ${live}.remote_actors`))
      await checkFollowersTask.run(site.system.services, id, 1);
  }
  await world.settle();
}

/** Lets the time pass in which an unanswered follow is repeated three times. */
export async function repeatFollows(world: World): Promise<void> {
  for (let round = 0; round < 3; round += 1) {
    for (const site of world.sites) {
      await site.query("update starling.federation_tasks set due_at = now() where name = 'repeat follow'");
      site.system.services.federation.wakeUps.dispatchEvent(new Event('tasks'));
    }
    await world.retry();
  }
}
