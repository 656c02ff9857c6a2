import type { LogId, UserId } from '../../../src/events/ids.ts';
import type { PostId } from '../../../src/network/model/values/post-id.ts';
import { packPosition } from '../../../src/events/position.ts';
import { limits } from '../../../src/config/limits.ts';
import { readUserLists, type UserList } from '../../../src/network/graph/relationships/user-lists.ts';
import type { CompareContext } from './compare-rows.ts';
import type { NetworkModel } from './network-model.ts';
import { canReadChannel, type ModelUser } from './model-rows.ts';
import type { MarksModel } from './marks-model.ts';

/** Maps each user id to the log place at which the user joined the list. */
type Listed = ReadonlyMap<string, string>;

/**
 * Compares user lists with the model, using the gateway's query. For each viewer, it checks their own mutes and blocks, the next viewer's
 * followers and followees, and the likes and reposts of that user's most liked post.
 */
export async function compareLists(
  { session, model, findings, report, signal }: CompareContext,
  marks: MarksModel,
  logId: LogId,
  viewers: readonly UserId[],
): Promise<void> {
  const followers = followersOf(model, new Set(viewers));
  for (const [index, viewer] of viewers.entries()) {
    signal.throwIfAborted();
    const owner = model.users.get(viewers[(index + 1) % viewers.length]!)!;
    const post = mostLiked(owner);
    const lists: readonly (readonly [UserList, UserId | PostId, Listed | undefined])[] = [
      ['followers', owner.id, followers.get(owner.id)],
      ['following', owner.id, new Map([...owner.followees].map(([id, { place }]) => [id, place]))],
      ['muted', viewer, marks.rows.mutes.get(viewer)],
      ['blocked', viewer, marks.rows.blocks.get(viewer)],
      ...(post === undefined
        ? []
        : ([
            ['likedBy', post, marks.rows.likes.get(post)],
            ['repostedBy', post, marks.rows.reposts.get(post)],
          ] as const)),
    ];
    for (const [list, subject, listed] of lists) {
      const range = { take: 'first', count: limits.pageSizeMax } as const;
      const [page] = await readUserLists(session, logId, viewer, list, [subject], range);
      const shown = page!.rows.map(({ user, position }) => `${user.id} ${packPosition(position)}`);
      const expected = expectedPage(model, model.users.get(viewer)!, list, subject, listed);
      if (shown.join() !== expected.join())
        findings.addFault(
          'lists',
          `${list} of ${subject}, as ${model.users.get(viewer)!.handle} sees it: ${shown.length} for ${expected.length}`,
        );
    }
    report({ phase: 'user lists', done: index + 1, total: viewers.length, unit: 'users' });
  }
}

/** Most recently added first. */
function expectedPage(
  { users, channels, posts }: NetworkModel,
  viewer: ModelUser,
  list: UserList,
  owner: string,
  listed: Listed = new Map(),
): readonly string[] {
  const isHidden = (id: string) => viewer.blocked.has(id as UserId) || viewer.blockedBy.has(id as UserId);
  if ((list === 'followers' || list === 'following') && isHidden(owner)) return [];
  const channel = posts.get(owner as PostId)?.channel;
  if (channel && !canReadChannel(channels.get(channel)!, viewer)) return [];
  return [...listed]
    .filter(([id]) => users.get(id as UserId)?.standing === 'active' && (list === 'blocked' || !isHidden(id)))
    .toSorted(([, one], [, other]) => Number(BigInt(other) - BigInt(one)))
    .slice(0, limits.pageSizeMax)
    .map(([id, place]) => `${id} ${place}`);
}

function followersOf({ users }: NetworkModel, owners: ReadonlySet<UserId>): ReadonlyMap<UserId, Listed> {
  const found = new Map([...owners].map((owner) => [owner, new Map<string, string>()]));
  for (const { id, followees } of users.values()) for (const [followee, { place }] of followees) found.get(followee)?.set(id, place);
  return found;
}

function mostLiked({ posts }: ModelUser): PostId | undefined {
  let best: { readonly id: PostId; readonly likes: ReadonlySet<UserId> } | undefined;
  for (const post of posts.values()) if (best === undefined || post.likes.size > best.likes.size) best = post;
  return best?.id;
}
