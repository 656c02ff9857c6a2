import type { UserId } from '../../../../src/events/ids.ts';
import { inChannel } from '../../../../src/network/content/posts/details.ts';
import type { PostId } from '../../../../src/network/model/values/post-id.ts';
import { seededRandom } from '../../../../src/platform/random.ts';
import { directWrites, randomImage, type DirectPost } from '../../../support/direct-writes.ts';
import type { useClubSite } from '../../content/channels/club-site.ts';

interface Written extends Pick<DirectPost, 'channel' | 'isOpen'> {
  readonly postId: PostId;
  readonly handle: string;
  readonly kind: string;
  readonly isRestricted: boolean;
  edits: number;
}

/**
 * A viewer whose home timeline has every source: followed users, their reposts, followed tags, channels and a remote user's fetched posts. The
 * viewer is a member of the first of the `channels`, can read the second, which is open, and cannot read the third.
 */
export async function createRandomNetwork({ site, openClub }: ReturnType<typeof useClubSite>, seed: number) {
  const random = seededRandom(seed);
  const chance = (share: number) => random.float() < share;
  const pick = <Item>(items: readonly Item[]): Item => items[Math.floor(random.float() * items.length)]!;
  const { addRemoteUser, idOf, post, send } = directWrites(site.system.node);
  const { id, manager, ann: viewer, ben, outsider } = await openClub('INVITATION');
  const [open, closed] = [await openClub('OPEN'), await openClub('APPROVAL')];
  const channels = [id, open.id, closed.id];
  const users = [viewer, manager, ben, outsider, open.ann];
  const remote = `far${viewer.handle}@remote.example`;

  await addRemoteUser(`far${viewer.handle}`);
  for (const handle of [manager.handle, ben.handle, remote]) await send(viewer.handle, { type: 'FollowUser', followeeId: idOf(handle) });
  await send(remote, { type: 'AcceptFollower', followerId: idOf(viewer.handle) });
  for (const tag of seed % 3 === 2 ? ['*', 'owl'] : ['owl', 'yak']) await viewer.act('followTag', `tag: "${tag}"`);
  if (seed % 2 === 0) await viewer.act('mute', `handle: "${open.ann.handle}"`);

  const posts: Written[] = [];
  const reposts: { readonly handle: string; readonly of: Written }[] = [];
  let count = 0;

  const contentOf = (kind: string) => ({
    text: [kind, (count += 1), ...['#owl', '#elk', '#yak'].filter(() => chance(0.4))].join(' '),
    details: { ...(chance(0.4) && { media: [randomImage()] }), ...(chance(0.4) && { topics: ['book:1'] }) },
  });

  async function addPost(): Promise<void> {
    const kind = pick(['Post', 'Post', 'Post', 'Channel', 'Channel', 'Channel', 'Remote', 'Fetched']);
    const handle = kind === 'Remote' || kind === 'Fetched' ? remote : pick(users).handle;
    const channel = kind === 'Channel' ? pick(channels) : undefined;
    const place = { ...(channel && { channel }), isOpen: channel === open.id };
    const parent = chance(0.25) ? pick(posts.filter((each) => each.channel === channel && !each.isRestricted)) : undefined;
    const isRestricted = kind === 'Post' && chance(0.2);
    const historyAt = kind === 'Fetched' || (channel && chance(0.25)) ? 1 + Math.floor(random.float() * 20) : undefined;
    const { text, details } = contentOf(kind);
    const postId = await post(handle, {
      ...place,
      text,
      details: { ...details, ...(isRestricted && { visibility: 'followers' }) },
      ...(historyAt && { historyAt }),
      ...(parent && { inReplyTo: { postId: parent.postId, authorId: idOf(parent.handle) } }),
    });
    posts.push({ ...place, postId, handle, kind, isRestricted, edits: 0 });
  }

  const targetOf = ({ postId, handle }: Written) => ({ postId, authorId: idOf(handle) });

  async function addRepost(of = pick(posts.filter(({ channel, isRestricted }) => !channel && !isRestricted))): Promise<void> {
    const { handle } = pick(users);
    if (!of || reposts.some((each) => each.handle === handle && each.of === of)) return;
    await send(handle, { type: 'Repost', ...targetOf(of) });
    reposts.push({ handle, of });
  }

  async function edit(): Promise<void> {
    const edited = chance(0.5) ? pick(reposts).of : pick(posts);
    const { postId, handle, kind, channel, isOpen, isRestricted } = edited;
    if (!posts.includes(edited) || edited.edits === 3) return;
    const { text, details } = contentOf(kind);
    const uri = `https://remote.example/posts/${postId}`;
    const unchanged = {
      ...(isRestricted && { visibility: 'followers' }),
      ...(channel && inChannel({ id: channel as UserId, ...(isOpen && { open: true }) })),
      ...(handle === remote && { remote: { uri, url: uri } }),
    };
    const number = (edited.edits += 1);
    await send(handle, { type: 'EditPost', postId, number, text, details: { ...details, ...unchanged }, formerHandles: [], asked: text });
  }

  async function undoRepost(): Promise<void> {
    const { handle, of } = reposts.shift()!;
    await send(handle, { type: 'UndoRepost', ...targetOf(of) });
  }

  async function deletePost(): Promise<void> {
    const [deleted] = posts.splice(posts.indexOf(pick(posts)), 1) as [Written];
    await send(deleted.handle, { type: 'DeletePost', ...targetOf(deleted) });
  }

  /** A repost can arrive while its post is removed. */
  async function removeAndRestore(): Promise<void> {
    const of = pick(posts.filter(({ kind, isRestricted }) => kind === 'Post' && !isRestricted));
    const removal = { postId: of.postId, authority: 'STAFF', by: idOf('root'), byOperator: true };
    await send(of.handle, { type: 'RemovePost', ...removal });
    await site.system.caughtUp();
    await addRepost(of);
    await site.system.caughtUp();
    await send(of.handle, { type: 'RestorePost', ...removal });
  }

  async function repeat(times: number, steps: readonly (() => Promise<void>)[]): Promise<void> {
    for (let step = 0; step < times; step += 1) await pick(steps)();
    await site.system.caughtUp();
  }

  return {
    viewer,
    users,
    channels,
    /** Only adds entries. */
    write: (times: number) => repeat(times, [addPost, addPost, addPost, addRepost]),
    change: (times: number) =>
      repeat(times, [edit, edit, edit, edit, edit, addRepost, addRepost, undoRepost, deletePost, removeAndRestore]),
    /** Posts in the first channel, and returns the text. */
    async postMatchingAll(): Promise<string> {
      const text = `Marker ${(count += 1)} #owl #elk`;
      await post(manager.handle, { channel: id, text, hasMedia: true, details: { topics: ['book:1'] } });
      await site.system.caughtUp();
      return text;
    },
  };
}
