import type { Command } from '../../../actors/decider.ts';
import type { UserId, LogId } from '../../../events/ids.ts';
import { Edge, toConnection, pageRange, type Connection, type PageArguments } from '../../../gateway/connections.ts';
import { sendCommand } from '../../../gateway/send-command.ts';
import { isProduct, viewerOf } from '../../../gateway/context.ts';
import { apiError } from '../../../gateway/errors.ts';
import type { MaybePromise } from '../../../platform/maybe-promise.ts';
import type { Page, PageRange } from '../../../projections/pages.ts';
import type { Context } from '../../model/context.ts';
import { createPageLoader } from '../../model/loaders/page-loader.ts';
import type { PostId } from '../../model/values/post-id.ts';
import { waitForAtLeast, type AtLeast } from '../../model/read-your-writes.ts';
import { fail, toResult, type IdempotentInput, type Result } from '../../model/result.ts';
import type { UserRow } from '../../model/rows/user-row.ts';
import type { Relation } from '../../model/rows/viewer-state.ts';
import { findActiveOrSuspended } from './suspended.ts';
import { readUserLists, type RelatedUserRow, type UserList } from './user-lists.ts';
import type { CursorKind } from '../../../gateway/cursors.ts';

export interface OtherUserInput extends IdempotentInput {
  readonly handle: string;
}

export type RelationshipResult = Result<{ readonly otherId: UserId }>;
export type ChangeRelationship = (context: Context, input: OtherUserInput) => Promise<RelationshipResult>;

/** Sends a command about another user to the viewer's actor. By default, that user may be suspended. */
export async function changeRelationship(
  context: Context,
  { handle, commandId }: OtherUserInput,
  commandFor: (otherId: UserId) => MaybePromise<Command>,
  find = findActiveOrSuspended,
): Promise<RelationshipResult> {
  viewerOf(context);
  const otherId = await find(handle, context);
  if (otherId === undefined) return fail('user-not-found', 'handle');
  return toResult(await sendCommand(context, await commandFor(otherId), commandId), 'handle', { otherId });
}

/** Always false for an anonymous viewer. */
export function hasRelationship({ viewerId, loaders }: Context, otherId: UserId, name: keyof Relation): MaybePromise<boolean> {
  return viewerId !== null && loaders.shownRelation(otherId, name);
}

const privateLists: readonly UserList[] = ['requests', 'blocked', 'muted'];
const shownLists: Partial<Record<UserList, 'shownFollowers' | 'shownFollowing'>> = {
  followers: 'shownFollowers',
  following: 'shownFollowing',
};

/** A page of the users related to a user, or to a post that the viewer can see. */
export function readUserList(context: Context, list: UserList, owner: UserId | PostId, range: PageRange): Promise<Page<RelatedUserRow>> {
  if (privateLists.includes(list) && owner !== viewerOf(context)) throw apiError('FORBIDDEN');
  const { database, logId } = context.services;
  const shown = isProduct(context) ? list : (shownLists[list] ?? list);
  const read = (owners: readonly (UserId | PostId)[], part: PageRange) =>
    readUserLists(database, logId, context.viewerId, shown, owners, part);
  return context.loaders.once(list, () => createPageLoader(read)).load(owner, range);
}

/** `readUserList` with cursors. */
export async function userConnection(
  context: Context,
  list: UserList,
  owner: UserId | PostId,
  args: PageArguments,
): Promise<Connection<UserRow>> {
  const { logId } = context.services;
  const kind = `${list}/${owner}`;
  return toUserConnection(await readUserList(context, list, owner, pageRange(args, kind, logId)), logId, kind);
}

export function toUserConnection(page: Page<RelatedUserRow>, logId: LogId, kind: CursorKind): Connection<UserRow> {
  return toConnection(page, logId, ({ position, user, relatedAt }) =>
    Object.assign(new Edge(kind, position, user.id, user), { followedAt: relatedAt }),
  );
}

export async function ownUserConnection(context: Context, list: UserList, args: PageArguments & AtLeast): Promise<Connection<UserRow>> {
  const viewerId = viewerOf(context);
  await waitForAtLeast(context, ['network'], args.atLeast);
  return userConnection(context, list, viewerId, args);
}
