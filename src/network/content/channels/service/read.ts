import { type AtLeast, waitForAtLeast } from '../../../model/read-your-writes.ts';
import type { Context } from '../../../model/context.ts';
import type { ChannelRow } from '../../../model/values/channel.ts';
import { badUserInput } from '../../../../gateway/errors.ts';
import { findView, isStaff, loadMembership, canRead } from './access.ts';
import type { UserId } from '../../../../events/ids.ts';
import { isProduct, requireServerKey, viewerOf } from '../../../../gateway/context.ts';
import { parseExternalId, externalIdRule } from '../../../identity/external-users/external-id.ts';
import { findChannelId, readChannels } from '../queries.ts';
import { type PageArguments, type Connection, pageRange, toConnection, Edge } from '../../../../gateway/connections.ts';
import { countPending, type ChannelRole, isMember, type Membership } from '../role-queries.ts';
import type { UserRow } from '../../../model/rows/user-row.ts';
import { readUserLists } from '../../../graph/relationships/user-lists.ts';
import { toUserConnection, hasRelationship } from '../../../graph/relationships/service.ts';
import { type MaybePromise, when } from '../../../../platform/maybe-promise.ts';
import { revealsMembers } from '../../../identity/privacy/listing.ts';
import { wasEverDefault } from '../../default-channels/setting.ts';

interface ChannelArguments extends AtLeast {
  readonly id?: string | null;
  readonly externalId?: string | null;
}

/** @throws FORBIDDEN, BAD_USER_INPUT */
export async function getChannel(
  context: Context,
  { id = null, externalId = null, atLeast }: ChannelArguments,
): Promise<ChannelRow | null> {
  if ((id === null) === (externalId === null)) throw badUserInput('Pass either "id" or "externalId".');
  await waitForAtLeast(context, ['network'], atLeast);
  const channelId = id ?? (await findExternalChannelId(context, externalId!));
  return (channelId && (await findView(context, channelId))?.channel) || null;
}

/**
 * Reflects every write that was acknowledged before the call.
 * @throws FORBIDDEN, BAD_USER_INPUT
 */
export async function findExternalChannelId(context: Context, externalId: string): Promise<UserId | undefined> {
  requireServerKey(context);
  if (parseExternalId(externalId) === undefined) throw badUserInput(`An external id ${externalIdRule}.`);
  await waitForAtLeast(context, ['network'], await context.services.logTail());
  return findChannelId(context.services.database, externalId);
}

export async function listChannels(
  context: Context,
  input: PageArguments & AtLeast & { readonly list?: 'ALL' | 'JOINED' | 'INVITED' | null },
): Promise<Connection<ChannelRow>> {
  const { database, logId } = context.services;
  const wanted = input.list ?? 'ALL';
  if (wanted !== 'ALL') viewerOf(context);
  const kind = `channels/${wanted}`;
  const range = pageRange(input, kind, logId);
  await waitForAtLeast(context, ['network'], input.atLeast);
  const everyChannel = wanted === 'ALL' && (isProduct(context) || (await isStaff(context)));
  const list = everyChannel ? 'all' : ({ ALL: 'listed', JOINED: 'joined', INVITED: 'invited' } as const)[wanted];
  const page = await readChannels(database, logId, list, context.viewerId, range);
  return toConnection(page, logId, ({ channel, position }) => new Edge(kind, position, channel.id, channel));
}

export async function countPendingChannels(context: Context, { atLeast }: AtLeast): Promise<number> {
  const viewerId = viewerOf(context);
  await waitForAtLeast(context, ['network'], atLeast);
  return countPending(context.services.database, viewerId);
}

/** The channel has a row, and thus the viewer a role. */
export async function getMembership(context: Context, { id }: ChannelRow): Promise<Membership> {
  return (await loadMembership(context, id))!;
}

/** A member's role needs no query, because every post in their home timeline may ask for it. */
export function getRoleInChannel(context: Context, channel: ChannelRow): MaybePromise<ChannelRole> {
  return when<boolean, ChannelRole>(hasRelationship(context, channel.id, 'follows'), (isJoined) => {
    if (!isJoined) return getMembership(context, channel).then(({ role }) => role);
    return channel.managerIds.includes(context.viewerId!) ? 'MANAGER' : 'MEMBER';
  });
}

export async function viewerCanRead(context: Context, channel: ChannelRow): Promise<boolean> {
  return canRead(channel, (await getMembership(context, channel)).role);
}

/** A former member still reaches an unlisted channel through their own posts, and then gets only its former name. */
export async function showsDetails(context: Context, { id, access }: ChannelRow): Promise<boolean> {
  return access !== 'INVITATION' || (await hasRelationship(context, id, 'follows')) || (await findView(context, id)) !== undefined;
}

export async function countMembers(context: Context, channel: ChannelRow): Promise<number | null> {
  const { role, memberCount } = await getMembership(context, channel);
  return isProduct(context) || canRead(channel, role) ? memberCount : null;
}

export async function getOwner(context: Context, channel: ChannelRow): Promise<UserRow | null> {
  const { role, ownerId } = await getMembership(context, channel);
  return ownerId && (isProduct(context) || canRead(channel, role)) ? context.loaders.users.load(ownerId) : null;
}

export async function getInviter(context: Context, channel: ChannelRow): Promise<UserRow | null> {
  const { role, invitedBy } = await getMembership(context, channel);
  return invitedBy && role === 'INVITED' ? context.loaders.users.load(invitedBy) : null;
}

/** Members of an open channel who did not choose to join are shown under the directory's rules, except to those who moderate it. */
export async function chooseMemberList(context: Context, channel: ChannelRow, manages: boolean) {
  if (manages || channel.access !== 'OPEN' || (await isStaff(context))) return 'followers';
  return wasEverDefault(context.services, channel) ? 'listedFollowers' : 'shownFollowers';
}

const userLists = { MEMBER: 'followers', MANAGER: 'managers', INVITED: 'invited', REQUESTED: 'requests', BANNED: 'blocked' } as const;

/** @throws BAD_USER_INPUT */
export async function listMembers(
  context: Context,
  channel: ChannelRow,
  input: PageArguments & { readonly role?: ChannelRole | null },
): Promise<Connection<UserRow>> {
  const { database, logId } = context.services;
  const wanted = input.role ?? 'MEMBER';
  if (wanted === 'NONE') throw badUserInput('The users with the role NONE cannot be listed.');
  const kind = `${userLists[wanted]}/${channel.id}`;
  const range = pageRange(input, kind, logId);
  const { role } = await getMembership(context, channel);
  const manages = isProduct(context) || (role === 'MANAGER' && channel.status === 'ACTIVE');
  if (!manages && !(isMember(wanted) && canRead(channel, role))) return emptyConnection(context);
  const list = wanted === 'MEMBER' ? await chooseMemberList(context, channel, manages) : userLists[wanted];
  if (list === 'listedFollowers' && (context.viewerId === null || !revealsMembers(context))) return emptyConnection(context);
  // Managers read the list as the channel, so that nobody can hide from them with a block.
  const [page] = await readUserLists(database, logId, manages ? channel.id : context.viewerId, list, [channel.id], range);
  return toUserConnection(page!, logId, kind);
}

export async function emptyConnection({ services }: Context): Promise<Connection<never>> {
  const position = await services.readModel.position('network');
  return toConnection<never, never>({ rows: [], hasNextPage: false, hasPreviousPage: false, position }, services.logId, (row) => row);
}
