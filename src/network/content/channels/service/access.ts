import { type ChannelRow, parseChannelId, type PostChannel } from '../../../model/values/channel.ts';
import type { Context } from '../../../model/context.ts';
import type { PostRow } from '../../../model/rows/post-row.ts';
import type { UserId } from '../../../../events/ids.ts';
import type { MaybePromise } from '../../../../platform/maybe-promise.ts';
import { findChannels } from '../queries.ts';
import { findMemberships, type ChannelRole, isMember, type Membership } from '../role-queries.ts';
import { findRole } from '../../../identity/roles/roles.ts';
import { waitForAtLeast } from '../../../model/read-your-writes.ts';
import { type Failure, type Result, fail } from '../../../model/result.ts';
import { isProduct, viewerOf } from '../../../../gateway/context.ts';
import DataLoader from 'dataloader';
import { serverMessage } from '../../../../i18n/server-message.ts';

/** A channel, with the viewer's place in it. */
export interface ChannelView extends Membership {
  readonly channel: ChannelRow;
}

/** Only the owner can take another manager's rights away or delete the channel, so promoting someone never risks the channel. */
export const hasOwnersRights = (context: Context, { ownerId }: Membership): boolean =>
  isProduct(context) || (ownerId !== null && ownerId === context.viewerId);

/** A moderator could otherwise take a private channel over, for example by suspending its managers. */
export function checkTakeover(
  { services, viewerId }: Context,
  { access }: ChannelRow,
  managerId: UserId,
  field: string,
): Failure | undefined {
  if (managerId !== viewerId || access === 'OPEN' || services.operators.named.includes(managerId)) return undefined;
  return { ok: false, error: { code: 'operators-only', message: serverMessage('error.channelTakeover'), field: [field] } };
}

/** Checks no permissions. Null if the channel never existed. */
export function loadChannel({ loaders, services }: Context, id: UserId): MaybePromise<ChannelRow | null> {
  const read = async (ids: readonly UserId[]) => {
    const found = await findChannels(services.database, ids);
    return ids.map((each) => found.get(each) ?? null);
  };
  return loaders.cache?.channel(id) ?? loaders.once('channels', () => new DataLoader(read)).load(id);
}

export function loadMembership({ loaders, services, viewerId }: Context, id: UserId): Promise<Membership | null> {
  const read = (ids: readonly UserId[]) => findMemberships(services.database, viewerId, ids);
  return loaders.once('memberships', () => new DataLoader(read)).load(id);
}

export async function isStaff({ services, viewerId, loaders }: Context): Promise<boolean> {
  return viewerId !== null && (await loaders.once('staff role', () => findRole(services, viewerId))) !== null;
}

/** Whether the viewer may read the posts and the members. `canReadChannel` has the same rule for each post. */
export function canRead({ access, status }: ChannelRow, role: ChannelRole): boolean {
  return status === 'ACTIVE' && (isMember(role) || (access === 'OPEN' && role !== 'BANNED'));
}

/** Returns undefined if the channel was deleted, or if the viewer may not know that it exists. */
export async function findView(context: Context, input: string): Promise<ChannelView | undefined> {
  const id = parseChannelId(input);
  const [channel, membership] = id ? await Promise.all([loadChannel(context, id), loadMembership(context, id)]) : [];
  if (!channel || !membership || channel.status === 'DELETED') return undefined;
  const isListed = channel.access !== 'INVITATION' && channel.status === 'ACTIVE';
  const isInvolved = membership.role !== 'NONE' && membership.role !== 'BANNED';
  return isListed || isInvolved || isProduct(context) || (await isStaff(context)) ? { ...membership, channel } : undefined;
}

/** Like `findView`, after every write that has been acknowledged. */
export async function findCurrentView(context: Context, input: string): Promise<ChannelView | undefined> {
  await waitForAtLeast(context, ['network'], await context.services.logTail());
  return findView(context, input);
}

/** Returns the reason why the viewer cannot react to a post that they can see. Authors still see theirs after they have lost the channel. */
export async function checkReader(context: Context, post: PostRow, field: string): Promise<Failure | undefined> {
  const { channel, author } = post;
  if (channel === undefined || author.id !== context.viewerId) return checkBlockInChannel(context, post, field);
  const view = await findView(context, channel.id);
  return view && canRead(view.channel, view.role) ? undefined : checkMembership(context, channel.id, field);
}

/** A manager sees a post despite a block in order to moderate it. The block still keeps them from replying or reacting. */
export async function checkBlockInChannel(context: Context, { channel, author }: PostRow, field: string): Promise<Failure | undefined> {
  if (channel === undefined || !(await loadChannel(context, channel.id))?.managerIds.includes(viewerOf(context))) return undefined;
  const { blocks, blockedBy } = await context.loaders.relations.load(author.id);
  return blocks || blockedBy ? fail('blocked', field) : undefined;
}

/** Returns the reason why the viewer cannot reply, edit or control a thread in a channel, if there is one. */
export async function checkMembership(context: Context, id: UserId, field: string): Promise<Failure | undefined> {
  const found = await findAllowed(context, id, field, () => true);
  return found.ok ? undefined : found;
}

/** Checks that the viewer can start a thread. */
export function findChannelToPostIn(context: Context, id: UserId): Promise<Result<{ readonly channel: PostChannel }>> {
  return findAllowed(context, id, 'channel', mayStartThread);
}

export const mayStartThread = ({ channel, role }: Pick<ChannelView, 'channel' | 'role'>): boolean =>
  channel.status === 'ACTIVE' && (channel.posting === 'MEMBERS' ? isMember(role) : role === 'MANAGER');

/** A removal is confirmed only once the read model shows it, so only a refusal needs to wait for the log. */
async function findAllowed(context: Context, id: UserId, field: string, isAllowed: (view: ChannelView) => boolean) {
  const check = (view: ChannelView | undefined): Result<{ readonly channel: PostChannel }> => {
    if (view === undefined) return fail('channel-not-found', field);
    if (view.channel.status === 'SUSPENDED') return fail('channel-suspended', field);
    if (!isMember(view.role)) return fail('not-a-channel-member', field);
    return isAllowed(view)
      ? { ok: true, channel: { id, ...(view.channel.access === 'OPEN' && { open: true }) } }
      : fail('not-a-channel-manager', field);
  };
  const first = check(await findView(context, id));
  return first.ok ? first : check(await findCurrentView(context, id));
}
