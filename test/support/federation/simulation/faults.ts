import type { World } from './world.ts';
import type { SimulatedSite } from './site.ts';
import { eventually } from '../../wait-for.ts';
import { live } from '../../../../src/network/model/live-schema.ts';
import { runRechecks } from '../rechecks.ts';
import type { UserId } from '../../../../src/events/ids.ts';
import { checkFollowersTask } from '../../../../src/network/federation/agreement/recheck.ts';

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

/** These lose nothing that is in a log. */
export const interruptions: Readonly<Record<string, Fault>> = {
  async 'a pause'(_, site) {
    await site.runJob('members-only', { enabled: true });
    return () => site.runJob('members-only', { enabled: false });
  },

  async 'a domain suspension'(_, site, { host }) {
    await site.runJob('set-domain-rule', { domain: host, severity: 'suspend', rejectMedia: false, rejectReports: false, dryRun: false });
    return async () => {
      await site.runJob('remove-domain-rule', { domain: host, dryRun: false });
      await eventually(async () => (await site.query(`select from ${live}.domain_measures`)).length === 0, 'the suspension has ended');
    };
  },

  async "a week's outage"(world, _, other) {
    const reconnect = await cutOff(other);
    return async () => {
      await world.settle();
      for (const each of world.sites) if (each !== other) await letWeekPass(each);
      await reconnect();
    };
  },

  async 'a lost database during an outage'(_, site, other) {
    const reconnect = await cutOff(other);
    return () => site.loseDatabase().then(reconnect);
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
    const before = await site.readPosts();
    await restore();
    const kept = new Set((await site.readPosts()).map(({ text }) => text));
    for (const { text, author } of before) if (site.users.includes(author) && !kept.has(text)) world.lostPosts.add(text);
  };
};

export async function liftSuspensions(world: World): Promise<void> {
  for (const site of world.sites)
    for (const { handle } of await site.query<{ handle: string }>(
      `select handle from ${live}.absences join ${live}.users on id = user_id`,
    )) {
      world.note(`${site.host} restores ${handle}`);
      await site.runJob('restore-user', { handle });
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
