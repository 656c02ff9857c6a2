import { newTimedId, type UserId } from '../../../../events/ids.ts';
import { sendCommand } from '../../../../gateway/send-command.ts';
import type { CommandResult } from '../../../../gateway/context.ts';
import { badUserInput } from '../../../../gateway/errors.ts';
import { findRole, findStaff } from '../../../identity/roles/roles.ts';
import type { Context } from '../../../model/context.ts';
import { parsePostId } from '../../../model/values/post-id.ts';
import { waitForLogTail } from '../../../model/read-your-writes.ts';
import { fail, toResult, type Failure, type IdempotentInput, type Result } from '../../../model/result.ts';
import { findAccountByHandle } from '../../decisions/accounts.ts';
import type { Decide } from '../../decisions/commands.ts';
import { parseDecisionId, reportOutcome, type DecisionId } from '../../decisions/events.ts';
import { parseModerationText } from '../../../model/values/moderation-text.ts';
import { parseMeasures, requireModerationText, type MeasuresInput } from '../../decisions/input.ts';
import { notifyReporters, notifyUser } from '../../decisions/notify.ts';
import { announceReversal } from '../../decisions/reversal.ts';
import { findEvidence } from '../../evidence/posts.ts';
import { isHiddenFromModerator } from '../../evidence/service.ts';
import type { RecordEntry } from '../../record/entry.ts';
import { findAppealOutcome, findLastDecision } from '../../record/queries.ts';
import { readOpenReports } from '../../reports/open-reports.ts';
import { findAppealRejection, hasSuspensionAuthority } from '../authority.ts';
import { withOperatorLock } from '../queries.ts';
import { requireDecisionMaker } from './access.ts';
import type { ChannelRow } from '../../../model/values/channel.ts';
import { findAnyChannel } from '../../channel-cases/queries.ts';
import { findPostOwners, findRemovalByDecision } from '../../../content/removals/queries.ts';

export interface DecideInput extends MeasuresInput, IdempotentInput {
  readonly handle: string;
  /** The id of the last decision about the account that the moderator has seen. */
  readonly seen?: string | null;
}

export interface DecideAppealInput extends IdempotentInput {
  readonly handle?: string | null;
  readonly channelId?: string | null;
  readonly decisionId: string;
  readonly granted: boolean;
  readonly words?: string | null;
}

export interface NoteInput extends IdempotentInput {
  readonly handle: string;
  readonly words: string;
}

/** If the error is `already-decided`, `earlier` is the decision that came first. */
export type DecisionResult = Result & { readonly earlier?: RecordEntry | null };

/** Closes all open reports about a post or an account, applies the moderation actions, and notifies the user and the reporters. */
export async function decideCase(context: Context, input: DecideInput): Promise<DecisionResult> {
  const { services } = context;
  const by = await requireDecisionMaker(context);
  const action = parseMeasures(input, services.clock.now());
  const seen = input.seen == null ? null : requireDecisionId(input.seen);
  const postId = input.postId == null ? null : parsePostId(input.postId);
  if (postId === undefined) return fail('post-not-found', 'postId');
  const account = await findAccountByHandle(services, input.handle);
  if (account === undefined) return fail('user-not-found', 'handle');

  const decision = { by, postId, ...action, seen };
  const failure = (await checkRank(context, by, account.id)) ?? (await checkDecision(context, account.id, decision));
  const reports = await readOpenReports(services.database, { userId: account.id, postId });
  const decisionId = newTimedId(services.clock, services.random) as DecisionId;
  const command: Decide = {
    type: 'Decide',
    decisionId,
    ...decision,
    ...(await describeRemoval(context, decision)),
    reportIds: reports.map(({ id }) => id),
  };
  // `last-operator` takes precedence over the other errors.
  const send = async () => failure ?? sendCommand(context, command, input.commandId, account.id);
  const suspends = action.measures.includes('SUSPEND');
  const reply = await (suspends ? unlessLastOperator(context, account.id, send) : send());
  if ('error' in reply) return reply;

  if (reply.accepted && suspends) await services.sessions.endAll(account.id, reply.position);
  if (reply.accepted && !reply.repeated) {
    const reporterIds = reports.map(({ reporterId }) => reporterId);
    await notifyUser(services, account.id, {
      kind: 'DECISION',
      ...action,
      post: postId ? await findEvidence(services, postId) : undefined,
    });
    await notifyReporters(services, reporterIds, reportOutcome(action.measures));
  }
  return toDecisionResult(context, reply, () => findLastDecision(services.database, account.id));
}

async function describeRemoval(
  { services }: Context,
  { postId, measures }: Pick<Decide, 'postId' | 'measures'>,
): Promise<Pick<Decide, 'removal'>> {
  const isRemoval = postId && measures.includes('DELETE');
  const post = isRemoval && (await findPostOwners(services.database, postId));
  return post ? { removal: post.channelId ? { channelId: post.channelId } : {} } : {};
}

export async function decideAppeal(context: Context, input: DecideAppealInput): Promise<DecisionResult> {
  const { services } = context;
  const { granted } = input;
  const by = await requireDecisionMaker(context);
  const decisionId = requireDecisionId(input.decisionId);
  const words = parseModerationText(input.words);
  const appellant = await findAppellant(context, by, input);
  if ('error' in appellant) return appellant;
  const { id, channel } = appellant;
  const conflict = await findAppealRejection(services, by, id, decisionId);
  if (conflict) return fail(conflict, 'decisionId');

  const removed = granted && (await findRemovalByDecision(services.database, id, decisionId, services.clock.now()));
  const restoration = removed && { restores: { postId: removed.id, ...(removed.channelId && { channelId: removed.channelId }) } };
  const reply = await sendCommand(context, { type: 'AnswerAppeal', decisionId, by, granted, words, ...restoration }, input.commandId, id);
  if (reply.accepted && !reply.repeated) {
    await notifyUser(services, channel?.managerIds ?? id, {
      kind: granted ? 'APPEAL_GRANTED' : 'APPEAL_DECLINED',
      words,
      ...(channel && { channel: { name: channel.name, measures: [] } }),
    });
    if (granted) await announceReversal(services, { userId: id, decisionId, by });
  }
  // The earlier answer names a moderator, which the channel's own managers must not learn.
  return channel
    ? toResult(reply, 'decisionId')
    : toDecisionResult(context, reply, () => findAppealOutcome(services.database, id, decisionId));
}

/** @throws BAD_USER_INPUT */
async function findAppellant(
  context: Context,
  by: UserId,
  { handle, channelId }: DecideAppealInput,
): Promise<{ readonly id: UserId; readonly channel?: ChannelRow } | Failure> {
  if ((handle == null) === (channelId == null)) throw badUserInput('Pass either "handle" or "channelId".');
  if (handle == null) {
    const channel = await findAnyChannel(context.services.database, channelId!);
    return channel && channel.status !== 'DELETED' ? { id: channel.id, channel } : fail('channel-not-found', 'channelId');
  }
  const account = await findAccountByHandle(context.services, handle);
  if (account === undefined) return fail('user-not-found', 'handle');
  return (await checkRank(context, by, account.id)) ?? { id: account.id };
}

/** Adds a note that only the staff can read. */
export async function addStaffNote(context: Context, input: NoteInput): Promise<Result> {
  const by = await requireDecisionMaker(context);
  const words = requireModerationText(input.words);
  const account = await findAccountByHandle(context.services, input.handle);
  if (account === undefined) return fail('user-not-found', 'handle');
  if (account.id === by) return fail('not-your-own', 'handle');
  return toResult(await sendCommand(context, { type: 'MakeNote', by, words }, input.commandId, account.id), 'handle');
}

/** Staff cannot moderate themselves, and only operators can moderate other staff. */
async function checkRank({ services }: Context, by: UserId, userId: UserId): Promise<Failure | undefined> {
  if (by === userId) return fail('not-your-own', 'handle');
  if (services.operators.named.includes(by) || (await findRole(services, userId)) === null) return undefined;
  return fail('operators-only', 'handle');
}

/** Rejects a decision that exceeds the moderator's access or authority. */
async function checkDecision(
  context: Context,
  userId: UserId,
  { by, postId, measures, seen }: Pick<Decide, 'by' | 'postId' | 'measures' | 'seen'>,
): Promise<Failure | undefined> {
  const { services } = context;
  const changesSuspension = measures.includes('SUSPEND') || measures.includes('RESTORE');
  if (changesSuspension && !(await hasSuspensionAuthority(services, by, userId))) return fail('suspended-by-operator', 'measures');
  if (!(await isHiddenFromModerator(context, { userId, postId }))) return undefined;
  // Closing the reports ends the moderators' access to the post. A retry or a second moderator must still reach the actor, which records
  // nothing for an outdated `seen`.
  const last = (await findLastDecision(services.database, userId))?.decisionId ?? null;
  return seen === last ? fail('post-not-found', 'postId') : undefined;
}

/** Two operators who suspend each other send commands to different actors, so only a lock can ensure that one of them remains. */
async function unlessLastOperator<Reply>({ services }: Context, userId: UserId, suspend: () => Promise<Reply>): Promise<Reply | Failure> {
  const { operators } = services;
  if (!operators.named.includes(userId)) return suspend();
  return withOperatorLock(services.database, async (database) => {
    await waitForLogTail(services);
    const hasOtherOperator = (await findStaff({ operators, database })).some((id) => id !== userId && operators.named.includes(id));
    return hasOtherOperator ? suspend() : fail('last-operator', 'handle');
  });
}

async function toDecisionResult(
  { services }: Context,
  reply: CommandResult,
  findEarlier: () => Promise<RecordEntry | undefined>,
): Promise<DecisionResult> {
  const result = toResult(reply, 'handle');
  if (reply.accepted || reply.rejection !== 'already-decided') return result;
  await waitForLogTail(services);
  return { ...result, earlier: (await findEarlier()) ?? null };
}

function requireDecisionId(text: string): DecisionId {
  const id = parseDecisionId(text);
  if (id === undefined) throw badUserInput('Invalid decision id. Use an id from an earlier response, unchanged.');
  return id;
}
