import type { UserId } from '../../../../events/ids.ts';
import type { PostId } from '../../../model/values/post-id.ts';
import type { Pass } from '../batch.ts';
import { keyOf } from '../ledger/keys.ts';
import { findRecordedPosts, recordPosts, type RecordedPost } from '../ledger/posts.ts';
import { findKnownPosts, type KnownPost } from '../queries.ts';
import type { Write } from '../waves.ts';

/** A post that rows can refer to. It exists, was deleted, or is about to be written. */
export interface Target extends Partial<Pick<RecordedPost, 'isDeleted' | 'isPlaceholder' | 'link' | 'hasReplies' | 'parentKey'>> {
  readonly postId: PostId;
  readonly authorId: UserId | null;
  readonly channelId: UserId | null;
  readonly isRestricted: boolean | null;
  /** The write that whatever refers to it must wait for. */
  readonly write?: Write | undefined;
}

export interface PostLookup {
  /** By external id. */
  readonly existing: ReadonlyMap<string, KnownPost>;
  /** By key, because the ledger names the parent of a placeholder only in that way. A planner adds what it is about to write. */
  readonly targets: Map<string, Target>;
  /** The keys of those that have a hold. */
  readonly narrowed: ReadonlySet<string>;
  readonly keyOf: (externalId: string) => string;
}

/** Also adds the posts that the ledger lacks, such as those that an earlier release migrated, so that they are known after a deletion. */
export async function lookUpPosts(
  { services, mode }: Pick<Pass, 'services' | 'mode'>,
  externalIds: readonly string[],
): Promise<PostLookup> {
  const keys = new Map([...new Set(externalIds)].map((id) => [id, keyOf(services, 'post', id)]));
  const [existing, recorded] = await Promise.all([
    findKnownPosts(services.database, externalIds),
    findRecordedPosts(services, [...keys.values()]),
  ]);
  const current = [...existing].map(([id, post]) => [keys.get(id)!, { ...post, isDeleted: post.deletedAsOf !== null }] as const);
  const unrecorded = current.filter(
    ([key, { postId }]) => recorded.get(key)?.postId !== postId || recorded.get(key)?.isRestricted === null,
  );
  if (mode !== 'compare')
    await recordPosts(
      services,
      unrecorded.map(([key, { postId, isRestricted }]) => ({ key, postId, isRestricted })),
    );
  const narrowed = new Set([...recorded].flatMap(([key, { isNarrowed }]) => (isNarrowed ? key : [])));
  return { existing, narrowed, targets: new Map<string, Target>([...recorded, ...current]), keyOf: (id) => keys.get(id)! };
}

export const targetOf = (posts: PostLookup, externalId: string): Target | undefined => posts.targets.get(posts.keyOf(externalId));

/** Returns the key and, while it is a placeholder's, those above it. The last one is a placeholder's with a parent only if they form a cycle. */
export function keysAbove({ targets }: PostLookup, key: string): string[] {
  const keys = new Set([key]);
  for (const each of keys) keys.add(targets.get(each)?.parentKey ?? each);
  return [...keys];
}

/** The parent of a row's post and, if that is a placeholder, the posts that it inherits from. */
export function targetsAbove(posts: PostLookup, inReplyTo: string | undefined): Target[] {
  return inReplyTo === undefined ? [] : keysAbove(posts, posts.keyOf(inReplyTo)).flatMap((key) => posts.targets.get(key) ?? []);
}
