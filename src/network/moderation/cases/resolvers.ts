import type { UserId } from '../../../events/ids.ts';
import { numberOf, positionOf } from '../../../events/position.ts';
import { viewerOf } from '../../../gateway/context.ts';
import { pageRange } from '../../../gateway/connections.ts';
import { apiError } from '../../../gateway/errors.ts';
import type { Context } from '../../model/context.ts';
import type { Picture } from '../../model/picture.ts';
import { parsePostId } from '../../model/post-id.ts';
import { countWaiting, recordCaseView, readQueue } from './queries.ts';
import { findAccount } from '../decisions/accounts.ts';
import { readOpenReports, readOtherReports } from '../reports/open-reports.ts';
import type { Case } from '../reports/open-reports.ts';
import type { ModeratedAccount } from '../decisions/accounts.ts';
import { isStrike } from '../decisions/events.ts';
import { findAppealRefusal, mayChangeSuspension } from './authority.ts';
import { findCaseEvidence, findRecordEvidence } from '../evidence/service.ts';
import { asEvidence } from '../../instance/media/urls.ts';
import { findEvidence, findRelated, readAncestors } from '../evidence/posts.ts';
import type { Evidence } from '../evidence/posts.ts';
import { admitUpToDate, findAccountByHandle } from '../decisions/input.ts';
import { findDecision, findLastDecision, readHistory, readOpenAppeals, readRecord, readNotices } from '../record/queries.ts';
import type { RecordEntry } from '../record/queries.ts';
import { roleOf, staffOf } from '../../identity/roles/roles.ts';
import { readReportedProfiles } from '../evidence/profiles.ts';

interface Page {
  readonly first: number | null;
  readonly after?: string | null;
}

interface Named {
  readonly handle: string;
  readonly postId?: string | null;
}

/** What moderators read. */
export const moderation = {
  Query: {
    viewerRole: (_: unknown, __: unknown, { services, viewerId }: Context) => viewerId && roleOf(services, viewerId),
    moderation: (_: unknown, __: unknown, context: Context) => admitUpToDate(context),
  },

  Mutation: {
    async lookAtCase(_: unknown, named: Named, context: Context) {
      const viewer = await admitUpToDate(context);
      const found = await findCase(viewer, named, context);
      return found ? recordCaseView(context.services.database, viewer, found) : [];
    },
  },

  Moderation: {
    waiting: (viewer: UserId, _: unknown, { services }: Context) => countWaiting(services, viewer),
    cases: (viewer: UserId, page: Page, context: Context) => readQueue(context.services.database, viewer, countOf(page, context)),
    case: findCase,
    appeals: (viewer: UserId, page: Page, context: Context) => readOpenAppeals(context.services.database, viewer, countOf(page, context)),
    record(viewer: UserId, page: Page, context: Context) {
      const { after = null } = page;
      if (after !== null && !/^\d{1,18}$/.test(after)) throw apiError('CURSOR_INVALID');
      return readRecord(context.services.database, viewer, after, countOf(page, context));
    },
    staff: async (_: unknown, __: unknown, { services }: Context) =>
      Promise.all((await staffOf(services)).map((id) => findAccount(services.database, id))),
  },

  Case: {
    person: ({ userId }: Case, _: unknown, { services }: Context) => findAccount(services.database, userId),
    reports: (found: Case, _: unknown, { services }: Context) => readOpenReports(services.database, found),
    otherReports: (found: Case, _: unknown, { services }: Context) => readOtherReports(services.database, found),
    post: (found: Case, _: unknown, context: Context) => findCaseEvidence(found, context),
    async above(found: Case, _: unknown, context: Context) {
      const post = await findCaseEvidence(found, context);
      return post ? readAncestors(context.services, post) : [];
    },
    profile: async ({ userId, postId }: Case, _: unknown, { services }: Context) =>
      postId ? null : (await readReportedProfiles(services, userId, 1))[0],
    profiles: ({ userId, postId }: Case, _: unknown, { services }: Context) => (postId ? [] : readReportedProfiles(services, userId)),
    async quoted(found: Case, _: unknown, context: Context) {
      const post = await findCaseEvidence(found, context);
      return post && findRelated(context.services, post, post.quotedId);
    },
  },

  Appeal: {
    viewerMayDecide: async ({ userId, decisionId }: RecordEntry, _: unknown, context: Context) =>
      (await findAppealRefusal(context.services, viewerOf(context), userId, decisionId!)) === undefined,
    decision: ({ userId, decisionId }: RecordEntry, _: unknown, { services }: Context) =>
      findDecision(services.database, userId, decisionId!),
  },

  ModeratedPerson: {
    role: ({ id }: ModeratedAccount, _: unknown, { services }: Context) => roleOf(services, id),
    viewerMayChangeSuspension: ({ id }: ModeratedAccount, _: unknown, context: Context) =>
      mayChangeSuspension(context.services, viewerOf(context), id),
    lastDecision: async ({ id }: ModeratedAccount, _: unknown, { services, viewerId }: Context) =>
      id === viewerId ? null : (await findLastDecision(services.database, id))?.decisionId,
    history: ({ id }: ModeratedAccount, _: unknown, { services, viewerId }: Context) =>
      (id === viewerId ? readNotices : readHistory)(services.database, id),
  },

  RecordEntry: {
    post: (entry: RecordEntry, _: unknown, context: Context) => findRecordEvidence(entry, context),
    appealable: ({ decisionId, measures, appeal, isLifted }: RecordEntry) =>
      decisionId !== null && isStrike(measures) && appeal === null && !isLifted,
  },

  Evidence: {
    isMessage: ({ isMessage }: Evidence) => isMessage ?? false,
    isQuote: ({ quotedId }: Evidence) => quotedId !== undefined,
    url: async ({ postId, handle, place }: Evidence, _: unknown, { loaders, services, clientInfo }: Context) =>
      (await loaders.posts.load(postId)) && `${clientInfo.publicUrl}/@${handle}/${numberOf(positionOf(services.logId, place))}`,
  },

  EvidencePicture: {
    url: ({ id }: Picture, _: unknown, { services: { pictures }, clientInfo }: Context) =>
      `${pictures.urlOf(id, 'original', clientInfo.publicUrl)}?signature=${pictures.signatures.sign(asEvidence(id))}`,
  },
};

async function findCase(viewer: UserId, { handle, postId: typed }: Named, context: Context): Promise<Case | undefined> {
  const { services } = context;
  const person = await findAccountByHandle(handle, context);
  if (person === undefined || person.id === viewer) return undefined;
  const ofPerson = { userId: person.id, postId: null };
  if (typed == null) return ofPerson;
  const postId = parsePostId(typed);
  const post = postId && (await findEvidence(services, postId));
  if (post?.authorId !== person.id) return undefined;
  const ofPost = { userId: person.id, postId: post.postId };
  return (await findCaseEvidence(ofPost, context)) ? ofPost : ofPerson;
}

function countOf({ first }: Page, { services }: Context): number {
  return pageRange({ first }, 'moderation', services.logId).count;
}
