import { limits } from '../../../config/limits.ts';
import type { UserId } from '../../../events/ids.ts';
import { sendCommand } from '../../../gateway/send-command.ts';
import { viewerOf } from '../../../gateway/context.ts';
import { apiError } from '../../../gateway/errors.ts';
import type { LiveStream } from '../../../gateway/live/live-stream.ts';
import { serverMessage } from '../../../i18n/server-message.ts';
import type { Context } from '../../model/context.ts';
import type { FeedItem } from '../../model/live/feed-item.ts';
import { waitForLogTail } from '../../model/read-your-writes.ts';
import { fail, toResult, type IdempotentInput, type Result } from '../../model/result.ts';
import { findAccount, type ModeratedAccount } from '../decisions/accounts.ts';
import { isInAppealPeriod } from '../decisions/appeal-period.ts';
import { parseDecisionId } from '../decisions/events.ts';
import { requireModerationText } from '../decisions/input.ts';
import { notifyStaff } from '../decisions/notify.ts';
import { isUncontestedStrike, type RecordEntry } from '../record/entry.ts';
import { findDecision, readNotices, readUnreadNotices, type ChannelChoice } from '../record/queries.ts';
import { findPassOwner, storePass } from './passes.ts';
import { advanceReadMarker, readOwnReports, readUnreadCount, type OwnReport } from './queries.ts';
import { findConcerned, findManagedChannel } from '../channel-cases/concerned.ts';

export interface PassInput {
  /** Authenticates a suspended user, in place of a session. */
  readonly pass?: string | null;
}

export interface AppealInput extends PassInput, IdempotentInput {
  /** Set if the viewer appeals for a channel that they manage. */
  readonly channelId?: string | null;
  readonly decisionId: string;
  readonly words: string;
}

export interface DeleteSuspendedAccountInput extends IdempotentInput {
  readonly pass: string;
}

/** The caller's own account. Only `getAccountStatus` creates one, so the functions that take it need no further check. */
export interface AccountStatus extends ModeratedAccount, ChannelChoice {
  readonly isOwn: true;
}

export async function getAccountStatus(context: Context, input: PassInput & ChannelChoice): Promise<AccountStatus> {
  const account = await findAccount(context.services.database, await authenticate(context, input));
  if (account === undefined) throw apiError('UNAUTHENTICATED');
  return { ...account, isOwn: true, includeChannels: input.includeChannels ?? true };
}

export function listNotices({ services }: Context, status: AccountStatus): Promise<RecordEntry[]> {
  return readNotices(services.database, status.id, status);
}

export function listUnreadNotices({ services }: Context, status: AccountStatus): Promise<RecordEntry[]> {
  return readUnreadNotices(services.database, status.id, status);
}

export function listOwnReports({ services }: Context, status: AccountStatus): Promise<OwnReport[]> {
  return readOwnReports(services.database, status.id, status);
}

export async function countUnreadNotices(context: Context, choice: ChannelChoice): Promise<number> {
  return readUnreadCount(context.services.database, viewerOf(context), choice);
}

export async function markNoticesRead(context: Context, choice: ChannelChoice): Promise<Result> {
  await advanceReadMarker(context.services.database, viewerOf(context), choice);
  return { ok: true };
}

export function watchAccountStatus(context: Context): Promise<LiveStream<FeedItem>> {
  const viewerId = viewerOf(context);
  const { liveUpdates, accountStatusWatchers: watchers } = context.services;
  return liveUpdates.watch('standingChanges', watchers, (stream, position) => watchers.join(viewerId, stream, position));
}

export async function appealDecision(context: Context, input: AppealInput): Promise<Result> {
  const userId = await authenticate(context, input);
  const words = requireModerationText(input.words);
  const decisionId = parseDecisionId(input.decisionId);
  if (decisionId === undefined) return fail('cannot-appeal', 'decisionId');
  const subjectId = input.channelId == null ? userId : await findManagedChannel(context.services.database, userId, input.channelId);
  if (subjectId === undefined) return fail('cannot-appeal', 'channelId');
  // Actors have no clock. An appeal that was already made still reaches the actor, which recognizes a retry.
  const decision = await findDecision(context.services.database, subjectId, decisionId);
  if (decision && isUncontestedStrike(decision) && !isInAppealPeriod(decision, context.services.clock.now())) {
    const message = serverMessage('error.appealTooLate', { days: limits.appealDays });
    return { ok: false, error: { code: 'cannot-appeal', message, field: ['decisionId'] } };
  }
  const appeal = subjectId === userId ? ({ type: 'Appeal' } as const) : ({ type: 'AppealForChannel', by: userId } as const);
  const reply = await sendCommand(context, { ...appeal, decisionId, words }, input.commandId, subjectId);
  if (reply.accepted && !reply.repeated)
    await notifyStaff(context.services, 'appeals.pending', await findConcerned(context.services.database, subjectId));
  return toResult(reply, 'decisionId');
}

export async function deleteSuspendedAccount(context: Context, input: DeleteSuspendedAccountInput): Promise<Result> {
  const userId = await authenticate(context, input);
  return toResult(await sendCommand(context, { type: 'DeleteSuspendedAccount' }, input.commandId, userId), 'pass');
}

/** `suspendedId` must come from a login whose credentials were correct, or from a request with a server key. */
export async function issuePass({ services }: Context, suspendedId: UserId): Promise<string> {
  const pass = Buffer.from(services.random.bytes(32)).toString('base64url');
  await storePass(services.database, suspendedId, pass);
  return pass;
}

/** @throws UNAUTHENTICATED */
async function authenticate(context: Context, { pass }: PassInput): Promise<UserId> {
  await waitForLogTail(context.services);
  if (pass == null) return viewerOf(context);
  const userId = await findPassOwner(context.services.database, pass);
  if (userId === undefined) throw apiError('UNAUTHENTICATED', serverMessage('error.sessionExpired'));
  return userId;
}
