import { newTimedId, type UserId } from '../../../../events/ids.ts';
import { badUserInput } from '../../../../gateway/errors.ts';
import { translatorOf } from '../../../../i18n/catalogue.ts';
import { findIneligibleManagers, findMemberships, isMember } from '../../../content/channels/role-queries.ts';
import { checkTakeover, findCurrentView, hasOwnersRights, isStaff, loadMembership } from '../../../content/channels/service/access.ts';
import { type ChannelInput, type ChannelResult, managerOf, sendToChannel, unchanged } from '../../../content/channels/service/send.ts';
import { handOverChannel, type TransferInput } from '../../../content/channels/ownership/service.ts';
import { sendFollow } from '../../../graph/follows/send.ts';
import type { Context } from '../../../model/context.ts';
import { findRole } from '../../../identity/roles/roles.ts';
import { findUserId } from '../../../model/lookups.ts';
import { fail, type Result, toResult } from '../../../model/result.ts';
import type { ChannelRow } from '../../../model/values/channel.ts';
import { requireCurrentModerator, requireDecisionMaker } from '../../cases/service/access.ts';
import { type ChannelMeasure, channelMeasures, type DecisionId, reportOutcome } from '../../decisions/events.ts';
import { parseModerationText } from '../../../model/values/moderation-text.ts';
import { notifyReporters, notifyUser } from '../../decisions/notify.ts';
import { findDecision } from '../../record/queries.ts';
import type { Report } from '../../reports/open-reports.ts';
import type { DecideChannel } from '../commands.ts';
import { findConcerned } from '../concerned.ts';
import { findAnyChannel, isOwnSuspension, readChannelReports } from '../queries.ts';
import { rememberMembers } from '../deletion-notices.ts';
import { isProduct } from '../../../../gateway/context.ts';

export interface DecideChannelInput extends ChannelInput {
  readonly measures: readonly ChannelMeasure[];
  readonly manager?: string | null;
  readonly rule?: string | null;
  readonly words?: string | null;
}

type Decision = Pick<DecideChannel, 'by' | 'measures' | 'rule' | 'words' | 'managerId'>;

/**
 * Closes the open reports about a channel, applies the actions, and notifies its managers and the reporters.
 * @throws UNAUTHENTICATED, FORBIDDEN, BAD_USER_INPUT
 */
export async function decideChannel(context: Context, input: DecideChannelInput): Promise<Result> {
  const { database } = context.services;
  const by = await requireDecisionMaker(context);
  const action = parseAction(input);
  const channel = await findAnyChannel(database, input.id);
  if (channel === undefined) return fail('channel-not-found', 'id');
  if (action.measures.length === 0 && channel.managerIds.includes(by)) return fail('manages-channel', 'id');
  if (action.measures.includes('RESTORE') && !(await mayRestore(context, channel.id, by))) return fail('manages-channel', 'measures');

  if (!(await mayTakeAway(context, channel.id, by, action.measures))) return fail('operators-only', 'id');
  const managerId = input.manager == null ? undefined : await findUserId(input.manager, context);
  if (input.manager != null && managerId === undefined) return fail('user-not-found', 'manager');
  const joins = managerId !== undefined && !isMember((await findMemberships(database, managerId, [channel.id]))[0]!.role);
  // Staff read a private channel only through reports, so they must not let anyone into one. Nobody else is made a member unasked.
  if (joins && (channel.access !== 'OPEN' || managerId !== by)) return fail('user-not-in-channel', 'manager');

  const refusal = managerId && checkTakeover(context, channel, managerId, 'manager');
  if (refusal) return refusal;
  if (action.measures.includes('DELETE') && channel.status !== 'DELETED') await rememberMembers(database, channel.id);
  const reports = await readChannelReports(database, channel.id, by);
  const result = await send(context, channel, { by, ...action, ...(managerId && { managerId }) }, reports, input);
  // A late retry must not bring back someone who has left since.
  if (!result.ok || !joins || !(await findConcerned(database, channel.id)).includes(by)) return result;
  // The decision has taken effect, so no rate limit may refuse this step. If it is lost, a retry or "Join" completes it.
  const followed = await sendFollow({ ...context, action: { hasBegun: true } }, by, channel.id, null);
  return { ...toResult(followed, 'id'), commandId: result.commandId! };
}

/**
 * Unlike `decideChannel`, it leaves the reports open, because its caller has not seen them.
 * @throws UNAUTHENTICATED, FORBIDDEN
 */
export async function suspendChannel(context: Context, input: ChannelInput & { readonly suspended: boolean }): Promise<ChannelResult> {
  const { suspended, commandId } = input;
  const by = isProduct(context) ? undefined : await requireCurrentModerator(context);
  const { channel } = (await findCurrentView(context, input.id)) ?? {};
  if (channel === undefined) return fail('channel-not-found', 'id');
  if (by && !suspended && !(await mayRestore(context, channel.id, by))) return fail('manages-channel', 'id');
  if (by) return send(context, channel, { by, measures: [suspended ? 'SUSPEND' : 'RESTORE'], rule: '', words: '' }, [], input);
  return sendToChannel(context, channel.id, { type: 'SuspendChannel', suspended, byOperator: true }, commandId);
}

/**
 * Only staff can judge whether an owner has lost their account. Their transfer is therefore a decision, which is recorded and which all managers
 * are told about. It leaves the reports open.
 * @throws UNAUTHENTICATED, FORBIDDEN, RATE_LIMITED
 */
export async function transferChannel(context: Context, input: TransferInput): Promise<ChannelResult> {
  managerOf(context);
  const view = await findCurrentView(context, input.id);
  if (view === undefined) return fail('channel-not-found', 'id');
  if (hasOwnersRights(context, view) || !(await isStaff(context))) return handOverChannel(context, view, input);

  const by = await requireCurrentModerator(context);
  const { channel, ownerId } = view;
  const managerId = await findUserId(input.user, context);
  if (managerId === undefined) return fail('user-not-found', 'user');
  if (managerId === ownerId)
    return unchanged(context, channel.id, input.commandId, ['DecideChannel', by, ['TRANSFER_OWNERSHIP'], managerId, '', '']);
  const ineligible = await findIneligibleManagers(context.services.database, channel.id);
  if (!channel.managerIds.includes(managerId) || ineligible.includes(managerId)) return fail('user-not-a-channel-manager', 'user');
  const decision = { by, measures: ['TRANSFER_OWNERSHIP'], managerId, rule: '', words: '' } as const;
  if (!(await mayTakeAway(context, channel.id, by, decision.measures))) return fail('operators-only', 'id');
  return checkTakeover(context, channel, managerId, 'user') ?? send(context, channel, decision, [], input);
}

const isOperator = ({ services }: Context, user: UserId): boolean => services.operators.named.includes(user);

/** A moderator does not undo a suspension of their own channel. An operator may be the only staff member left, and can. */
async function mayRestore(context: Context, channelId: UserId, by: UserId): Promise<boolean> {
  return isOperator(context, by) || !(await isOwnSuspension(context.services.database, channelId, by));
}

/** Only operators act against staff. A moderator can still suspend the channel that another staff member owns, which can be undone. */
async function mayTakeAway(context: Context, channelId: UserId, by: UserId, measures: readonly ChannelMeasure[]): Promise<boolean> {
  if (isOperator(context, by) || measures.every((measure) => measure === 'SUSPEND' || measure === 'RESTORE')) return true;
  const ownerId = (await loadMembership(context, channelId))?.ownerId;
  return !ownerId || ownerId === by || (await findRole(context.services, ownerId)) === null;
}

async function send(
  context: Context,
  channel: ChannelRow,
  decision: Decision,
  reports: readonly Report[],
  { commandId }: ChannelInput,
): Promise<ChannelResult> {
  const { services } = context;
  const decisionId = newTimedId(services.clock, services.random) as DecisionId;
  const cleared = decision.measures.includes('CLEAR_PROFILE') && { name: await neutralName(context, channel.id) };
  const command = { type: 'DecideChannel', decisionId, ...decision, ...cleared, reportIds: reports.map(({ id }) => id) } as const;
  const result = await sendToChannel(context, channel.id, command, commandId);
  // A retry, or a decision that changes nothing, has no entry with this id.
  const recorded = result.ok && (await findDecision(services.database, channel.id, decisionId));
  if (!recorded) return result;

  const measures = recorded.measures as readonly ChannelMeasure[];
  const notice = { kind: 'DECISION', rule: decision.rule, words: decision.words, channel: { name: channel.name, measures } } as const;
  const present = await findConcerned(services.database, channel.id);
  const others = (ids: readonly UserId[]) => ids.filter((id) => id !== decision.by);
  await notifyUser(services, others(present), notice);
  await notifyUser(services, others(channel.managerIds.filter((id) => !present.includes(id))), { ...notice, isFinal: true });
  await notifyReporters(
    services,
    reports.map(({ reporterId }) => reporterId),
    reportOutcome(measures),
  );
  return result;
}

/** Clients take an empty name for a deleted channel, and members must still tell their channels apart. */
async function neutralName({ services }: Context, id: UserId): Promise<string> {
  return translatorOf((await services.about.read()).language)('channelCases.neutralName', { code: id.slice(0, 6) });
}

/** @throws BAD_USER_INPUT */
function parseAction(input: DecideChannelInput): Pick<Decision, 'measures' | 'rule' | 'words'> {
  const has = (measure: ChannelMeasure) => input.measures.includes(measure);
  const measures = channelMeasures.filter(has);
  const [rule, words] = [parseModerationText(input.rule, 'rule'), parseModerationText(input.words)];
  const problems: readonly (readonly [boolean, string])[] = [
    [has('APPOINT_MANAGER'), 'To appoint a manager, use REPLACE_MANAGERS or "setChannelRole".'],
    [has('TRANSFER_OWNERSHIP'), 'To choose another owner, use "transferChannel".'],
    [has('REPLACE_MANAGERS') !== (input.manager != null), 'The REPLACE_MANAGERS action requires "manager", which no other action takes.'],
    [has('SUSPEND') && has('RESTORE'), 'A decision cannot both apply and lift the same action.'],
    [has('DELETE') && measures.length > 1, 'The DELETE action cannot be combined with another.'],
    [measures.length === 0 && rule + words !== '', 'A decision without an action does not notify the managers, so it takes no reason.'],
  ];
  for (const [applies, message] of problems) if (applies) throw badUserInput(message);
  return { measures, rule, words };
}
