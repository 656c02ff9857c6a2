import { v7 as uuidV7 } from 'uuid';
import type { Random } from '../../../../src/platform/random.ts';
import { directWrites } from '../../../support/direct-writes.ts';
import { gqlResponse } from '../../../support/graphql-client.ts';
import type { Member } from '../../../support/moderated-site.ts';
import type { WholeSystem } from '../../../support/whole-system.ts';

// A few users do everything that causes, hides or restores a notification. Many of their attempts are refused, which does no harm.

interface Post {
  readonly id: string;
  readonly by: Member;
  readonly parent: Post | undefined;
  readonly hasPoll: boolean;
  readonly isPublic: boolean;
}

interface Channel {
  readonly id: string;
  readonly owner: Member;
}

/** Returns a function that performs one action. `setLimited` is a moderator's decision. */
export function randomActions(
  system: WholeSystem,
  users: readonly Member[],
  random: Random,
  setLimited: (user: Member, isLimited: boolean) => Promise<unknown>,
): () => Promise<unknown> {
  const { idOf, send } = directWrites(system.node);
  const posts: Post[] = [];
  const channels: Channel[] = [];
  const records: { readonly by: Member; readonly recordId: string; readonly collection: string; readonly key: string }[] = [];
  const oneOf = <Item>(items: readonly Item[]): Item => items[Math.floor(random.float() * items.length)]!;
  const chance = (share: number) => random.float() < share;
  const recentPost = () => oneOf(chance(0.8) ? posts.slice(-10) : posts);
  const poll = () => oneOf(posts.filter(({ hasPoll }) => hasPoll).slice(-2)) ?? recentPost();
  const publicPost = () => oneOf(posts.filter(({ isPublic }) => isPublic).slice(-5)) ?? recentPost();
  const text = () =>
    `"${oneOf(['hello', 'spoiler', 'news', 'rain'])} ${[0.3, 0.1].map((share) => (chance(share) ? `@${oneOf(users).handle}` : '')).join(' ')}"`;
  const toward = (mutation: string, more = '') => oneOf(users).act(mutation, `handle: "${oneOf(users).handle}" ${more}`);
  const on = (mutation: string, { id }: Post | Channel, user = oneOf(users), more = '') => user.act(mutation, `id: "${id}" ${more}`);

  async function create(by: Member, mutation: string, field: string, input: string): Promise<string | undefined> {
    const document = `mutation { it: ${mutation}(input: { ${input} }) { created: ${field} { id } } }`;
    return (await gqlResponse(system.urls[0], document, {}, by.token)).data?.it.created?.id;
  }

  async function post(input: string, parent?: Post): Promise<void> {
    const by = oneOf(users);
    const id = await create(by, 'createPost', 'post', `text: ${text()} ${input}`);
    if (id)
      posts.push({
        id,
        by,
        parent,
        hasPoll: input.includes('poll'),
        isPublic: !/FOLLOWERS|channel/.test(input) && (parent?.isPublic ?? true),
      });
  }

  async function createChannel(): Promise<void> {
    const owner = oneOf(users);
    const access = ['APPROVAL', 'OPEN', 'INVITATION'][channels.length % 3]!;
    const id = await create(owner, 'createChannel', 'channel', `name: "channel ${channels.length}" access: ${access}`);
    if (id) channels.push({ id, owner });
  }

  async function createRecord(): Promise<void> {
    const record = { by: oneOf(users), recordId: uuidV7(), collection: 'cheers', key: `key${records.length}` };
    const { by, ...fields } = record;
    const { id: postId, by: author } = recentPost();
    const notify = idOf((chance(0.6) ? author : oneOf(users)).handle);
    await send(by.handle, { type: 'CreateRecord', ...fields, notify, ...(chance(0.8) && { postId }) });
    records.push(record);
  }

  async function deleteRecord(): Promise<void> {
    if (records.length === 0) return;
    const { by, ...fields } = oneOf(records);
    await send(by.handle, { type: 'DeleteRecord', ...fields });
  }

  const setRole = (role: string, channel = oneOf(channels)) =>
    on('setChannelRole', channel, channel.owner, `user: "${oneOf(users).handle}" role: ${role}`);

  /** Runs a few steps between the same users, which single actions would rarely do. Each step is sometimes left out. */
  async function inTurn(...steps: readonly (() => Promise<unknown>)[]): Promise<void> {
    for (const step of steps) if (chance(0.75)) await step();
  }

  function askToFollow([asker, owner] = [oneOf(users), oneOf(users)]): Promise<void> {
    const ask = (mutation: string) => () => asker.act(mutation, `handle: "${owner.handle}"`);
    const answer = () => owner.act(oneOf(['acceptFollower', 'refuseFollower']), `handle: "${asker.handle}"`);
    return inTurn(ask('follow'), () => owner.act('lockAccount'), answer, ask('unfollow'), ask('follow'));
  }

  function askToJoin([user, channel] = [oneOf(users), oneOf(channels)]): Promise<void> {
    const answer = (role: string) => () => on('setChannelRole', channel, channel.owner, `user: "${user.handle}" role: ${role}`);
    const [join, leave] = [() => on('joinChannel', channel, user), () => on('leaveChannel', channel, user)];
    return chance(0.5) ? inTurn(leave, answer('INVITED'), oneOf([join, leave])) : inTurn(leave, join, answer(oneOf(['MEMBER', 'NONE'])));
  }

  async function postAndRemove([user, channel] = [oneOf(users), oneOf(channels)]): Promise<void> {
    await on('joinChannel', channel, user);
    const id = await create(user, 'createPost', 'post', `text: "Buy now" channel: "${channel.id}"`);
    const steps = ['removeChannelPost', 'restorePost', 'removeChannelPost'].slice(0, oneOf([1, 2, 2, 3]));
    if (id) for (const step of steps) await channel.owner.act(step, `id: "${id}"`);
  }

  async function lendChannel([user, channel] = [oneOf(users), oneOf(channels)]): Promise<void> {
    await on('joinChannel', channel, user);
    await on('setChannelRole', channel, channel.owner, `user: "${user.handle}" role: MANAGER`);
    await on('transferChannel', channel, channel.owner, `user: "${user.handle}"`);
    await on('transferChannel', channel, user, `user: "${channel.owner.handle}"`);
  }

  /** Several users reply in a new thread, which some of them follow. */
  async function discuss(channel = chance(0.6) && channels[1]!): Promise<void> {
    if (channel) for (const user of users) await on('joinChannel', channel, user);
    const start = posts.length;
    await post(channel ? `channel: "${channel.id}"` : '');
    for (let count = 0; count < 4 && posts.length > start; count += 1) {
      const parent = oneOf(posts.slice(start));
      await on('followThread', parent);
      await post(`inReplyTo: "${parent.id}"`, parent);
    }
  }

  /** Each action with its relative frequency. */
  const actions: readonly (readonly [number, () => Promise<unknown>])[] = [
    [6, () => post(chance(0.3) ? 'visibility: FOLLOWERS' : '')],
    [12, (parent = recentPost()) => post(`inReplyTo: "${parent.id}" ${chance(0.15) ? 'visibility: FOLLOWERS' : ''}`, parent)],
    [5, () => post(`quote: "${publicPost().id}" ${chance(0.3) ? 'visibility: FOLLOWERS' : ''}`)],
    [2, () => post('poll: { options: ["yes", "spoiler"], seconds: 3600 }')],
    [10, () => post(`channel: "${oneOf(channels).id}"`)],
    [6, (edited = chance(0.5) ? recentPost() : publicPost()) => on('editPost', edited, edited.by, `text: ${text()}`)],
    [1, (edited = poll()) => on('editPost', edited, edited.by, `poll: { options: ["yes", "${oneOf(['no', 'never', 'maybe'])}"] }`)],
    [2, (deleted = oneOf(posts)) => on('deletePost', deleted, deleted.by)],
    [4, () => on('vote', poll(), oneOf(users), 'choices: [0]')],
    [2, ({ id, by } = poll()) => send(by.handle, { type: 'EndPoll', postId: id })],
    [7, () => on(oneOf(['like', 'like', 'unlike']), recentPost())],
    [7, () => on(oneOf(['repost', 'repost', 'undoRepost']), publicPost())],
    [2, () => on(oneOf(['leaveThread', 'leaveThread', 'rejoinThread']), recentPost())],
    [6, () => on(oneOf(['followThread', 'followThread', 'followThread', 'unfollowThread']), recentPost())],
    [3, (reply = recentPost()) => on(oneOf(['hideAnswer', 'hideAnswer', 'unhideAnswer']), reply, reply.parent?.by)],
    [1, (first = recentPost()) => on('setWhoMayAnswer', first, first.by, `whoMayAnswer: ${oneOf(['MENTIONED', 'FOLLOWED', 'EVERYBODY'])}`)],
    [16, () => toward('follow')],
    [6, () => toward('unfollow')],
    [8, () => toward(oneOf(['acceptFollower', 'acceptFollower', 'refuseFollower', 'removeFollower']))],
    [3, () => oneOf(users).act(oneOf(['lockAccount', 'lockAccount', 'unlockAccount']))],
    [6, () => toward('setFollowOptions', `notify: ${chance(0.85)}`)],
    [6, () => toward(oneOf(['block', 'mute', 'unblock', 'unblock', 'unblock', 'unmute', 'unmute', 'unmute']))],
    [1, () => oneOf(users).act(oneOf(['muteWord', 'unmuteWord']), 'word: "spoiler"')],
    [1, () => oneOf(users).act('changePrivacy', `strangersApart: ${chance(0.4)}`)],
    [1, () => setLimited(oneOf(users), chance(0.25))],
    [4, createRecord],
    [1, deleteRecord],
    [10, () => on('joinChannel', oneOf(channels))],
    [5, () => on('leaveChannel', oneOf(channels))],
    [12, () => setRole(oneOf(['MEMBER', 'MEMBER', 'INVITED', 'INVITED', 'INVITED', 'MANAGER', 'NONE', 'NONE', 'BANNED']))],
    [5, () => on('setChannelOptions', oneOf(channels), oneOf(users), `notify: ${chance(0.85)}`)],
    [3, discuss],
    [5, postAndRemove],
    [2, lendChannel],
    [8, askToJoin],
    [5, askToFollow],
    [0.5, createChannel],
  ];
  const total = actions.reduce((sum, [weight]) => sum + weight, 0);

  return () => {
    if (channels.length < 3) return createChannel();
    if (posts.length === 0) return post('');
    let left = random.float() * total;
    return actions.find(([weight]) => (left -= weight) < 0)![1]();
  };
}
