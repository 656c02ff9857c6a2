import { expect, test } from 'vitest';
import { userIdOf, type CommandId } from '../../../../src/events/ids.ts';
import type { AccountKey } from '../../../../src/platform/handle.ts';
import { useClubSite } from '../../content/channels/club-site.ts';

const followsMax = 8;
const { site, join, openClub } = useClubSite({ rates: `follows=${followsMax}` });

async function meet() {
  const [fan, star] = await Promise.all([join(), join()]);
  const follow = async (commandId: string) =>
    (await fan.ask(`mutation { follow(input: { handle: "${star.handle}" commandId: "${commandId}" }) { commandId position } }`)).follow;
  async function isFollowing(): Promise<boolean> {
    await site.system.caughtUp();
    return (await fan.ask(`{ user(handle: "${star.handle}") { viewerFollows } }`)).user.viewerFollows;
  }
  const endings = {
    'an unfollow': () => fan.act('unfollow', `handle: "${star.handle}"`),
    'a removal': () => star.act('removeFollower', `handle: "${fan.handle}"`),
  };
  async function end(ending: keyof typeof endings) {
    expect([await endings[ending](), await isFollowing()]).toEqual(['ok', false]);
  }
  return { fan, star, follow, isFollowing, end };
}

test.for([
  ['a first follow', 'an unfollow'],
  ['a first follow', 'a removal'],
  ['a follow that changed nothing', 'an unfollow'],
  ['a follow that changed nothing', 'a removal'],
  ["a removed follower's new follow", 'an unfollow'],
  ["a removed follower's new follow", 'a removal'],
] as const)('retrying %s after %s returns the original result, and does not follow again', async ([kind, ending]) => {
  const { follow, isFollowing, end } = await meet();
  if (kind !== 'a first follow') await follow('earlier');
  if (kind === "a removed follower's new follow") await end('a removal');
  const original = await follow('retried');
  expect([original.commandId, await isFollowing()]).toEqual(['retried', true]);
  await end(ending);
  expect([await follow('retried'), await isFollowing()]).toEqual([original, false]);
  await follow('later');
  expect(await isFollowing()).toBe(true);
});

test("a retry completes a removed follower's new follow if the gateway stopped between its two commands", async () => {
  const { fan, star, follow, isFollowing, end } = await meet();
  await follow('earlier');
  await end('a removal');
  const { commands, log } = site.system.node;
  const idOf = ({ handle }: typeof fan) => userIdOf(handle as AccountKey, log.namespace);
  await commands.send(idOf(fan), { type: 'FollowUser', followeeId: idOf(star) }, { commandId: 'interrupted' as CommandId });
  expect(await isFollowing()).toBe(false);
  await follow('interrupted');
  expect(await isFollowing()).toBe(true);
});

test('retrying a join after leaving the channel neither joins it nor uses up a new invitation', async () => {
  const { outsider, act, roleOf, setRole } = await openClub('OPEN');
  const joinOnce = async () => [await act(outsider, 'joinChannel', 'commandId: "once"'), await roleOf(outsider)];
  expect(await joinOnce()).toEqual(['ok', 'MEMBER']);
  await act(outsider, 'leaveChannel');
  expect(await joinOnce()).toEqual(['ok', 'NONE']);
  await setRole(outsider, 'INVITED');
  expect(await joinOnce()).toEqual(['ok', 'INVITED']);
  expect([await act(outsider, 'joinChannel'), await roleOf(outsider)]).toEqual(['ok', 'MEMBER']);
});

test('a follow that changes nothing counts once toward the rate limit, and a removed follower cannot exceed the limit', async () => {
  const [{ fan, star, follow, isFollowing, end }, other] = [await meet(), await join()];
  for (let id = 1; id < followsMax; id += 1) await follow(`repeated ${id}`);
  expect(await fan.act('follow', `handle: "${other.handle}"`)).toBe('ok');
  await end('a removal');
  expect([await fan.act('follow', `handle: "${star.handle}" commandId: "too many"`), await isFollowing()]).toEqual(['RATE_LIMITED', false]);
});
