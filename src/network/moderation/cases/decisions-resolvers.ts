import { newTimedId } from '../../../events/ids.ts';
import type { UserId } from '../../../events/ids.ts';
import { sendCommand } from '../../../gateway/context.ts';
import type { CommandResult } from '../../../gateway/context.ts';
import { badUserInput } from '../../../gateway/errors.ts';
import { admitIssuer } from '../../identity/accounts/issuers.ts';
import { demandProof } from '../../identity/accounts/proof.ts';
import { waitForLogTail } from '../../model/read-your-writes.ts';
import type { Context } from '../../model/context.ts';
import { dropLinks } from '../../instance/mail/links.ts';
import { payloadOf, refused } from '../../model/payloads.ts';
import type { Payload } from '../../model/graphql/payload.ts';
import { parsePostId } from '../../model/post-id.ts';
import { makeResetLink } from '../../identity/password-reset/link.ts';
import { readOpenReports } from '../reports/open-reports.ts';
import { findAppealRefusal, mayChangeSuspension } from './authority.ts';
import { isHiddenFromModerator } from '../evidence/service.ts';
import { parseDecisionId } from '../decisions/events.ts';
import type { Decided, DecisionId } from '../decisions/events.ts';
import { findEvidence } from '../evidence/posts.ts';
import { admitUpToDate, parseMeasures, parseWords, findAccountByHandle, requireWords } from '../decisions/input.ts';
import type { MeasuresInput } from '../decisions/input.ts';
import { findAppealOutcome, findLastDecision } from '../record/queries.ts';
import type { RecordEntry } from '../record/queries.ts';
import { admitOperator, roleOf, staffOf } from '../../identity/roles/roles.ts';
import { notifyUser, notifyReporters } from '../decisions/notify.ts';

type Input<Fields> = { readonly input: { readonly handle: string; readonly commandId?: string | null } & Readonly<Fields> };
type DecideInput = Input<MeasuresInput & { seen?: string | null }>;

/** What moderators do. */
export const decisions = {
  Mutation: {
    async decide(_: unknown, { input }: DecideInput, context: Context) {
      const { services } = context;
      const by = await admitUpToDate(context);
      const measured = parseMeasures(input, services.clock.now());
      const seen = input.seen == null ? null : decisionIdOf(input.seen);
      const postId = input.postId == null ? null : parsePostId(input.postId);
      if (postId === undefined) return refused('post-not-found', 'input', 'postId');
      const person = await findAccountByHandle(input.handle, context);
      if (person === undefined) return unknown();
      const refusal =
        (await refusalFor(by, person.id, context)) ?? (await checkDecision({ by, postId, ...measured }, person.id, seen, context));
      const reports = await readOpenReports(services.database, { userId: person.id, postId });
      const decisionId = newTimedId(services.clock, services.random) as DecisionId;
      const command = { type: 'Decide', decisionId, by, postId, ...measured, reportIds: reports.map(({ id }) => id), seen } as const;

      const send = async () => refusal ?? sendCommand(context, command, input.commandId, person.id);
      const suspends = measured.measures.includes('SUSPEND');
      const result = await (suspends ? keepingAnOperator(person.id, context, send) : send());
      if ('userErrors' in result) return result;
      if (result.accepted && suspends) await services.sessions.endAll(person.id, result.position);
      if (result.accepted && !result.repeated) {
        const post = postId ? await findEvidence(services, postId) : undefined;
        await notifyUser(services, person.id, { kind: 'DECISION', ...measured, post });
        await notifyReporters(
          services,
          reports.map(({ reporterId }) => reporterId),
          measured.measures,
        );
      }
      return withEarlier(result, context, () => findLastDecision(services.database, person.id));
    },

    async answerAppeal(_: unknown, { input }: Input<{ decisionId: string; granted: boolean; words?: string | null }>, context: Context) {
      const { services } = context;
      const by = await admitUpToDate(context);
      const [decisionId, words, { granted }] = [decisionIdOf(input.decisionId), parseWords(input.words), input];
      const person = await findAccountByHandle(input.handle, context);
      if (person === undefined) return unknown();
      const refusal = await refusalFor(by, person.id, context);
      if (refusal) return refusal;
      const conflict = await findAppealRefusal(services, by, person.id, decisionId);
      if (conflict) return refused(conflict, 'input', 'decisionId');
      const result = await sendCommand(context, { type: 'AnswerAppeal', decisionId, by, granted, words }, input.commandId, person.id);
      if (result.accepted && !result.repeated)
        await notifyUser(services, person.id, { kind: granted ? 'APPEAL_GRANTED' : 'APPEAL_DECLINED', words });
      return withEarlier(result, context, () => findAppealOutcome(services.database, person.id, decisionId));
    },

    async makeNote(_: unknown, { input }: Input<{ words: string }>, context: Context) {
      const by = await admitUpToDate(context);
      const words = requireWords(input.words);
      const person = await findAccountByHandle(input.handle, context);
      if (person === undefined) return unknown();
      if (person.id === by) return refused('not-your-own', 'input', 'handle');
      return payloadOf(await sendCommand(context, { type: 'MakeNote', by, words }, input.commandId, person.id), 'handle');
    },

    async setModerator(_: unknown, { input: { handle, moderator, commandId } }: Input<{ moderator: boolean }>, context: Context) {
      const by = admitOperator(context);
      await waitForLogTail(context.services);
      const person = await findAccountByHandle(handle, context);
      if (person === undefined) return unknown();
      if (person.id === by) return refused('not-your-own', 'input', 'handle');
      // Another moderator may still hold one.
      if (moderator) await dropLinks(context.services.database, person.id, ['reset']);
      const result = await sendCommand(context, { type: 'SetRole', by, moderator }, commandId, person.id);
      if (result.accepted && !result.repeated)
        await notifyUser(context.services, person.id, { kind: moderator ? 'ROLE_GIVEN' : 'ROLE_TAKEN' });
      return payloadOf(result, 'handle');
    },

    async giveResetLink(_: unknown, { input }: Input<{ password?: string | null }>, context: Context) {
      const { services, clientInfo } = context;
      const issuer = await admitIssuer(context);
      const person = await findAccountByHandle(input.handle, context);
      if (person === undefined) return unknown();
      // Who has the link has the account, and would have its role.
      if ((await roleOf(services, person.id)) !== null) return refused('no-link-for-staff', 'input', 'handle');
      if (person.suspended) return refused('account-suspended', 'input', 'handle');
      const refusal = await demandProof(context, input.password);
      if (refusal) return refusal;
      // First, so that there is no link that the record lacks.
      const result = await sendCommand(context, { type: 'RecordResetLink', by: issuer.id }, null, person.id);
      if (!result.accepted) return payloadOf(result, 'handle');
      await notifyUser(services, person.id, { kind: 'RESET_LINK' });
      const link = await makeResetLink(services, person.id, clientInfo.publicUrl, issuer);
      return link ? { ...link, userErrors: [] } : unknown();
    },
  },
};

const unknown = () => refused('user-not-found', 'input', 'handle');

/** Why this moderator may not decide about this user. */
async function refusalFor(by: UserId, userId: UserId, { services }: Context): Promise<Payload | undefined> {
  if (by === userId) return refused('not-your-own', 'input', 'handle');
  if (services.operators.named.includes(by) || (await roleOf(services, userId)) === null) return undefined;
  return refused('operators-only', 'input', 'handle');
}

/** Refuses a decision that exceeds the moderator's access or authority. */
async function checkDecision(
  { by, postId, measures }: Pick<Decided, 'by' | 'postId' | 'measures'>,
  userId: UserId,
  seen: DecisionId | null,
  context: Context,
): Promise<Payload | undefined> {
  const { services } = context;
  const changesSuspension = measures.includes('SUSPEND') || measures.includes('RESTORE');
  if (changesSuspension && !(await mayChangeSuspension(services, by, userId))) return refused('suspended-by-operator', 'input', 'measures');
  if (!(await isHiddenFromModerator({ userId, postId }, context))) return undefined;
  // Closing the reports ends the access. A retry or a second moderator must still reach the actor, which records nothing for an outdated `seen`.
  const last = (await findLastDecision(services.database, userId))?.decisionId ?? null;
  return seen === last ? refused('post-not-found', 'input', 'postId') : undefined;
}

/** Two operators who suspend each other ask two actors. So on all gateways, operators are suspended one at a time. */
async function keepingAnOperator<Result>(userId: UserId, { services }: Context, suspend: () => Promise<Result>): Promise<Result | Payload> {
  const { operators } = services;
  if (!operators.named.includes(userId)) return suspend();
  return services.database.transaction({}, async (database) => {
    await database.query({ text: `select pg_advisory_xact_lock(hashtext('starling.operators'))` });
    await waitForLogTail(services);
    const isOneLeft = (await staffOf({ operators, database })).some((id) => id !== userId && operators.named.includes(id));
    return isOneLeft ? suspend() : refused('last-operator', 'input', 'handle');
  });
}

/** Who came second learns who came first, and with what. */
async function withEarlier(result: CommandResult, { services }: Context, find: () => Promise<RecordEntry | undefined>) {
  const payload = payloadOf(result, 'handle');
  if (result.accepted || result.rejection !== 'already-decided') return payload;
  await waitForLogTail(services);
  return { ...payload, earlier: await find() };
}

function decisionIdOf(typed: string): DecisionId {
  const id = parseDecisionId(typed);
  if (id === undefined) throw badUserInput('This is not the id of a decision: hand back one that an answer contained.');
  return id;
}
