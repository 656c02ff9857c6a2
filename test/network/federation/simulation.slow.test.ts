import { beforeAll, afterAll, test, expect } from 'vitest';
import { sized } from '../../support/soak.ts';
import { createTempDir } from '../../support/temp-dir.ts';
import { World } from '../../support/federation/simulation/world.ts';
import { seed } from '../../support/seeds.ts';
import { actions, postToFollowers, changes, deleteOwnPost, dropFollower, follow } from '../../support/federation/simulation/actions.ts';
import {
  liftSuspensions,
  interruptions,
  repeatFollows,
  olderBackup,
  compareSites,
  type Fault,
} from '../../support/federation/simulation/faults.ts';
import {
  checkAgreement,
  findDisagreements,
  follows,
  followIds,
  blocks,
  profiles,
  edits,
  deletions,
} from '../../support/federation/simulation/agreement.ts';
import { unblockUser } from '../../../src/network/graph/blocks/service.ts';
import { setAccountLocked } from '../../../src/network/graph/follow-requests/service.ts';

// Three real Starlings act at random while faults come and go. The seed fixes the choices, but not the timing of the real servers.
// The tests share the sites and must run in order.

const stepsPerFault = sized(14, { soak: 100 });
let folder: Awaited<ReturnType<typeof createTempDir>>;
let world: World;

beforeAll(async () => {
  folder = await createTempDir('simulation');
  world = await World.create(folder.path, seed);
});
afterAll(async () => {
  await world?.stop();
  await folder.remove();
});

const everyone = (): string[] => world.sites.flatMap(({ users }) => users);

async function step(action: (typeof actions)[number], user: string): Promise<void> {
  // This also notes the followers whom the action may remove.
  await world.checkAudiences();
  await action(world, user);
  // Otherwise the next action races with the deliveries of this one.
  if (world.random.float() < 0.2) await world.settle();
}

/** Gives the faults follows to end and posts to delete. */
async function populate(): Promise<void> {
  await liftSuspensions(world);
  for (const user of everyone())
    for (const handle of everyone().filter((other) => world.siteOf(other) !== world.siteOf(user)))
      await unblockUser(world.siteOf(user).as(user), { handle });
  await world.retry();
  for (const user of everyone()) {
    await setAccountLocked(world.siteOf(user).as(user), { locked: false });
    for (let count = 0; count < 5; count += 1) await follow(world, user);
  }
  await world.settle();
  await world.checkAudiences();
  for (const user of everyone()) await postToFollowers(world, user);
  await world.settle();
}

async function goThrough(name: string, fault: Fault): Promise<void> {
  await populate();
  const site = world.pick(world.sites);
  const other = world.pick(world.sites.filter((each) => each !== site));
  world.note(`-- ${name} begins at the site of ${site.users[0]}, toward that of ${other.users[0]}`);
  const end = await fault(world, site, other);
  for (const change of changes) await step(change, world.pick(site.users));
  for (let count = 0; count < stepsPerFault; count += 1) await step(world.pick(actions), world.pick(everyone()));
  await end();
  world.note(`-- ${name} ends`);
  for (const user of everyone()) await step(postToFollowers, user);
  await liftSuspensions(world);
  await world.retry();
  await world.checkAudiences();
}

function allowFollowerSync(isAllowed: boolean): void {
  for (const { link } of world.sites) link.allowsFollowerSync = isAllowed;
}

test.for(Object.entries(interruptions))(
  `after %s, deliveries alone bring the sites into agreement (seed ${seed})`,
  async ([name, fault]) => {
    allowFollowerSync(false);
    await goThrough(name, fault);
    // A site ignores the Accept of an account that it has suspended, and then only a repeated Follow brings another.
    if ((await findDisagreements(world, [follows])).length > 0) await repeatFollows(world);
    await checkAgreement(world, [follows, followIds, blocks, profiles, edits, deletions]);
  },
);

test(`after an older backup is restored, comparing brings the sites into agreement (seed ${seed})`, async () => {
  allowFollowerSync(true);
  await goThrough('going back in time', olderBackup);
  await compareSites(world);
  await repeatFollows(world);
  await world.checkDelivery();
  // Other servers keep the blocks and the versions of the lost period.
  await checkAgreement(world, [follows, deletions]);
  expect(world.remoteReads).toBeGreaterThan(100);
});

test('the simulation notices a retraction that is lost', async () => {
  allowFollowerSync(false);
  await populate();
  for (const { link } of world.sites) link.swallowed = ['Delete', 'Reject'];
  for (const user of everyone()) for (const action of [deleteOwnPost, deleteOwnPost, dropFollower]) await action(world, user);
  await world.settle();
  await expect(world.checkDelivery()).rejects.toThrow(/^\S+ can read "followers post \d+" without following/);
  expect((await findDisagreements(world, [follows, deletions])).join()).toMatch(/(?=.* still has ")(?=.*only \S+ has \S+ following)/);
});
