import type { UserId } from '../../../events/ids.ts';
import type { Case } from '../decisions/case.ts';
import type { ModeratedAccount } from '../decisions/accounts.ts';
import type { RecordEntry } from '../record/entry.ts';
import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { toPayload } from '../../model/graphql/payload.ts';
import { requireReviewer } from './service/access.ts';
import { addStaffNote, decideAppeal, decideCase, type DecisionResult } from './service/decide.ts';
import { countPendingItems, listAppeals, listCases, listRecord, listStaff } from './service/overview.ts';
import {
  canChangeSuspension,
  canDecideAppeal,
  getAccountRole,
  getAppealedDecision,
  getCase,
  getCaseAccount,
  getCasePost,
  getCaseQuote,
  getLastDecisionId,
  listAccountHistory,
  listCaseAncestors,
  listCaseAppeals,
  listCaseProfiles,
  listOpenReports,
  listOtherReports,
  viewCase,
} from './service/review.ts';
import { getExternalId } from '../../identity/external-users/service/read.ts';

declare module '../../model/graphql/sources.ts' {
  interface Sources {
    Moderation: UserId;
    Case: Case;
    Appeal: RecordEntry;
    ModeratedPerson: ModeratedAccount;
  }
}

export const resolvers = {
  Query: {
    moderation: (_, __, context) => requireReviewer(context),
  },

  Mutation: {
    decide: (_, { input }, context) => toDecisionPayload(decideCase(context, input)),
    answerAppeal: (_, { input }, context) => toDecisionPayload(decideAppeal(context, input)),
    makeNote: (_, { input }, context) => toPayload(addStaffNote(context, input)),
    lookAtCase: (_, args, context) => viewCase(context, args),
  },

  Moderation: {
    waiting: (_, args, context) => countPendingItems(context, args),
    cases: (_, args, context) => listCases(context, args),
    case: (_, args, context) => getCase(context, args),
    appeals: (_, args, context) => listAppeals(context, args),
    record: (_, args, context) => listRecord(context, args),
    staff: (_, __, context) => listStaff(context),
  },

  Case: {
    person: (subject, _, context) => getCaseAccount(context, subject),
    reports: (subject, _, context) => listOpenReports(context, subject),
    appeals: (subject, _, context) => listCaseAppeals(context, subject),
    otherReports: (subject, _, context) => listOtherReports(context, subject),
    post: (subject, _, context) => getCasePost(context, subject),
    above: (subject, _, context) => listCaseAncestors(context, subject),
    quoted: (subject, _, context) => getCaseQuote(context, subject),
    profiles: (subject, _, context) => listCaseProfiles(context, subject),
    profile: async (subject, _, context) => (await listCaseProfiles(context, subject, 1))[0],
  },

  Appeal: {
    decision: (appeal, _, context) => getAppealedDecision(context, appeal),
    viewerMayDecide: (appeal, _, context) => canDecideAppeal(context, appeal),
  },

  ModeratedPerson: {
    externalId: ({ id }, _, context) => getExternalId(context, id),
    role: ({ id }, _, context) => getAccountRole(context, id),
    viewerMayChangeSuspension: ({ id }, _, context) => canChangeSuspension(context, id),
    lastDecision: ({ id }, _, context) => getLastDecisionId(context, id),
    history: ({ id }, _, context) => listAccountHistory(context, id),
  },
} satisfies Resolvers;

async function toDecisionPayload(pending: Promise<DecisionResult>) {
  const result = await pending;
  return { ...(await toPayload(result)), earlier: result.earlier ?? null };
}
