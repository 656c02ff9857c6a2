import type { World } from './world.ts';
import type { Context } from '../../../../src/network/model/context.ts';
import type { MaybePromise } from '../../../../src/platform/maybe-promise.ts';
import { live } from '../../../../src/network/model/sql/live-schema.ts';
import { followUser, unfollowUser } from '../../../../src/network/graph/follows/service.ts';
import { removeFollower, acceptFollower, setAccountLocked } from '../../../../src/network/graph/follow-requests/service.ts';
import { deletePost } from '../../../../src/network/content/posts/service/delete.ts';
import { blockUser, unblockUser } from '../../../../src/network/graph/blocks/service.ts';
import { editPost } from '../../../../src/network/content/edits/service/edit.ts';
import { updateProfile } from '../../../../src/network/identity/accounts/service/profile.ts';
import { restateFollows } from '../../../../src/network/federation/activities/agreement/restated-follows.ts';
import { expect } from 'vitest';

type Action = (world: World, user: string) => Promise<unknown>;
type UseCase = (context: Context, input: { readonly handle: string }) => Promise<unknown>;

const strangersOf = (world: World, user: string): string[] => world.sites.flatMap(({ users }) => (users.includes(user) ? [] : users));

async function remoteFollowersOf(world: World, user: string): Promise<string[]> {
  const site = world.siteOf(user);
  return (await site.readFollows()).flatMap(({ follower, followee }) =>
    followee === user && !site.users.includes(follower) ? follower : [],
  );
}

/** An action may be refused, as it would be for a real user. */
function toward(verb: string, useCase: UseCase, findOthers: (world: World, user: string) => MaybePromise<string[]>): Action {
  return async (world, user) => {
    const handle = world.pick<string | undefined>(await findOthers(world, user));
    if (handle === undefined) return;
    world.note(`${user} ${verb} ${handle}`);
    await useCase(world.siteOf(user).as(user), { handle });
  };
}

/** The users in the column `other` of the rows whose column `own` is this user. */
const related = (table: string, own: string, other: string) => async (world: World, user: string) => {
  const site = world.siteOf(user);
  const text = `select handle from ${live}.${table} join ${live}.users on id = ${other} where ${own} = $1 order by handle`;
  return (await site.query<{ handle: string }>(text, site.as(user).viewerId)).map(({ handle }) => handle);
};

export const follow = toward('follows', followUser, strangersOf);
export const dropFollower = toward('removes', removeFollower, remoteFollowersOf);
export const postToFollowers: Action = (world, user) => world.post(user, 'followers');

async function pickOwnPost(world: World, user: string): Promise<{ id: string; text: string } | undefined> {
  return world.pick((await world.siteOf(user).readPosts()).filter(({ author }) => author === user));
}

export const deleteOwnPost: Action = async (world, user) => {
  const post = await pickOwnPost(world, user);
  if (post === undefined) return;
  world.note(`${user} deletes "${post.text}"`);
  await deletePost(world.siteOf(user).as(user), { id: post.id });
};

export async function edit(world: World, user: string, { id, text }: { id: string; text: string }): Promise<void> {
  const site = world.siteOf(user);
  world.note(`${user} edits "${text}"`);
  world.followersAtEdit.set(text, await site.readFollowers(user));
  await editPost(site.as(user), { id, contentWarning: `version ${world.history.length}` });
}

const editOwnPost: Action = async (world, user) => {
  const post = await pickOwnPost(world, user);
  if (post) await edit(world, user, post);
};

export const changeProfile: Action = (world, user) => {
  world.note(`${user} changes their profile`);
  return updateProfile(world.siteOf(user).as(user), { bio: `bio ${world.history.length}` });
};

const repeatFollow: Action = async (world, user) => {
  const [site, followee] = [world.siteOf(user), world.pick(strangersOf(world, user))];
  world.note(`the site of ${user} repeats its follows of ${followee}`);
  if (site.isFederating) await restateFollows(site.system.services, site.as(followee).viewerId!);
};

const block = toward('blocks', blockUser, remoteFollowersOf);

const suspendFollower: Action = async (world, user) => {
  const handle = world.pick<string | undefined>(await remoteFollowersOf(world, user));
  if (handle === undefined) return;
  world.note(`the site of ${user} suspends ${handle}`);
  await world
    .siteOf(user)
    .runOperation('suspend-user', { handle })
    .catch((error: unknown) => expect(error).toMatchObject({ code: 'UNCHANGED' }));
};

/** What a site cannot send during a fault. */
export const changes: readonly Action[] = [
  editOwnPost,
  changeProfile,
  dropFollower,
  block,
  suspendFollower,
  deleteOwnPost,
  toward('unfollows', unfollowUser, related('follows', 'follower', 'followee')),
];

/** An action that is listed twice is twice as likely. */
export const actions: readonly Action[] = [
  ...changes,
  repeatFollow,
  deleteOwnPost,
  ...Array.from({ length: 5 }, () => follow),
  ...Array.from({ length: 4 }, () => postToFollowers),
  (world, user) => world.post(user, 'public'),
  toward('accepts', acceptFollower, related('follow_requests', 'followee', 'follower')),
  toward('unblocks', unblockUser, related('blocks', 'blocker', 'blocked')),
  (world, user) => {
    const locked = world.random.float() < 0.3;
    world.note(`${user} ${locked ? 'locks' : 'unlocks'} their account`);
    return setAccountLocked(world.siteOf(user).as(user), { locked });
  },
];
