import { newTimedId, parseUserId, type UserId } from '../../../events/ids.ts';
import { positionParameter, unpackPosition } from '../../../events/position.ts';
import { Edge, pageRange, toConnection, type Connection, type PageArguments } from '../../../gateway/connections.ts';
import { isProduct } from '../../../gateway/context.ts';
import { findActiveOrSuspended } from '../../graph/relationships/suspended.ts';
import type { Context } from '../../model/context.ts';
import { waitForPosition } from '../../model/read-your-writes.ts';
import { fail, type Result } from '../../model/result.ts';
import type { ChannelRow } from '../../model/values/channel.ts';
import { findIneligibleManagers } from '../channels/role-queries.ts';
import { findCurrentView } from '../channels/service/access.ts';
import { emptyConnection, getMembership } from '../channels/service/read.ts';
import { managerOf, sendToChannel, type ChannelInput } from '../channels/service/send.ts';
import { loadRemovedPost } from '../removals/service/read.ts';
import { postIdOf, userIdOf, type LogEntry } from './entry.ts';
import { readLog } from './queries.ts';
import { findRevert, type Revert } from './revert/queries.ts';
import { previewRevert, type PlannedChanges, type RevertPreview } from './revert/preview.ts';
import type { UserRow } from '../../model/rows/user-row.ts';
import { advanceRevert } from './revert/run.ts';
import { readLinkUsers } from '../channel-links/queries.ts';

async function mayReadLog(context: Context, channel: ChannelRow): Promise<boolean> {
  return isProduct(context) || (channel.status === 'ACTIVE' && (await getMembership(context, channel)).role === 'MANAGER');
}

/** An id also names a deleted account. */
const findActor = async (context: Context, input: string): Promise<UserId | undefined> =>
  parseUserId(input) ?? findActiveOrSuspended(input, context);

/** @throws BAD_USER_INPUT, CURSOR_INVALID */
export async function listLog(
  context: Context,
  channel: ChannelRow,
  input: PageArguments & { readonly by?: string | null },
): Promise<Connection<LogEntry>> {
  const { database, logId } = context.services;
  const kind = `channel-log/${channel.id}`;
  const range = pageRange(input, kind, logId);
  if (!(await mayReadLog(context, channel))) return emptyConnection(context);
  const actorId = input.by == null ? null : await findActor(context, input.by);
  if (actorId === undefined) return emptyConnection(context);
  const page = await readLog(database, logId, channel.id, actorId, range);
  return toConnection(page, logId, (entry) => new Edge(kind, unpackPosition(logId, entry.place), channel.id, entry));
}

export const getActor = ({ loaders }: Context, { actorId }: LogEntry) => actorId && loaders.users.load(actorId);

export function getUser({ loaders }: Context, entry: LogEntry) {
  const id = userIdOf(entry);
  return id && loaders.users.load(id);
}

export function getPost({ loaders }: Context, entry: LogEntry) {
  const id = postIdOf(entry);
  return id && loaders.posts.load(id);
}

export function getRemovedPost(context: Context, entry: LogEntry) {
  const id = postIdOf(entry);
  return id && loadRemovedPost(context, id);
}

export const getLinkUsers = ({ services }: Context, { kind, channelId, before, after }: LogEntry) =>
  kind === 'LINK' ? readLinkUsers(services.database, { channelId, code: (before ?? after)! }) : [];

export const getRevert = ({ services }: Context, { kind, channelId, place }: LogEntry) =>
  kind === 'REVERT' ? findRevert(services.database, channelId, place) : null;

export async function getLatestRevert(context: Context, channel: ChannelRow): Promise<Revert | undefined> {
  return (await mayReadLog(context, channel)) ? findRevert(context.services.database, channel.id) : undefined;
}

interface RevertChoice {
  readonly manager: string;
  /** Milliseconds since the epoch. */
  readonly since: number;
  readonly includeAdmissions?: boolean | null | undefined;
}

export async function getRevertPreview(context: Context, channel: ChannelRow, choice: RevertChoice): Promise<RevertPreview | undefined> {
  const managerId = (await mayReadLog(context, channel)) ? await findActor(context, choice.manager) : undefined;
  const keepsAdmissions = !choice.includeAdmissions;
  return managerId && previewRevert(context.services, { channelId: channel.id, managerId, since: choice.since, keepsAdmissions });
}

export async function getAffectedUsers({ loaders }: Context, { userIds }: PlannedChanges): Promise<UserRow[]> {
  return (await Promise.all(userIds.map(async (id) => loaders.users.load(id)))).filter((user) => user !== null);
}

/** How long the request itself works on a revert, so that a small one has finished when it returns. */
const requestWorkMs = 3_000;

/** @throws UNAUTHENTICATED, RATE_LIMITED */
export async function revertChannelActions(
  context: Context,
  { id, manager, since, includeAdmissions, commandId }: ChannelInput & RevertChoice,
): Promise<Result<{ readonly revert: Revert | undefined }>> {
  const { services } = context;
  const { database, clock, random, logger } = services;
  const owner = managerOf(context);
  const view = await findCurrentView(context, id);
  if (view === undefined) return fail('channel-not-found', 'id');
  if (!isProduct(context) && view.role !== 'MANAGER') return fail('not-a-channel-manager', 'id');
  const managerId = await findActor(context, manager);
  if (managerId === undefined) return fail('user-not-found', 'manager');

  const channelId = view.channel.id;
  const ineligible = await findIneligibleManagers(database, channelId);
  const command = {
    type: 'RequestChannelRevert',
    ...owner,
    ineligible,
    revertId: newTimedId(clock, random),
    managerId,
    since,
    ...(!includeAdmissions && { keepsAdmissions: true as const }),
  } as const;
  const result = await sendToChannel(context, channelId, command, commandId);
  if (!result.ok) return result;
  await waitForPosition(services, ['network'], result.position);
  const place = positionParameter(result.position!);
  const deadline = clock.monotonicMs() + requestWorkMs;
  try {
    while (clock.monotonicMs() < deadline) if (!(await advanceRevert(services, { channelId, place }))) break;
  } catch (cause) {
    logger.warn({ error: String(cause) }, "could not take back a manager's actions yet; continuing in the background");
  }
  const revert = await findRevert(database, channelId, place);
  return { ...result, position: (await services.logTail())!, revert };
}
