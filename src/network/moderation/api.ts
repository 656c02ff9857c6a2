import type { UserId } from '../../events/ids.ts';
import { pageRange } from '../../gateway/connections.ts';
import { apiError } from '../../gateway/errors.ts';
import type { Context } from '../context.ts';
import type { Picture } from '../media/picture.ts';
import { parsePostId } from '../posts/events.ts';
import { countWaiting, findPerson, lookAt, readOpenReports, readOtherReports, readQueue } from './cases.ts';
import type { Case, Person } from './cases.ts';
import { isStrike } from './events.ts';
import { isClosedToModerator } from '../posts/closed-evidence.ts';
import { asEvidence, findEvidence, profileAt, readAbove } from './evidence.ts';
import type { Evidence } from './evidence.ts';
import { admitUpToDate, personCalled } from './input.ts';
import { findDecision, findLastDecision, readHistory, readOpenAppeals, readRecord, readTold } from './record.ts';
import type { RecordEntry } from './record.ts';
import { roleOf, staffOf } from './roles.ts';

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
      return found ? lookAt(context.services.database, viewer, found) : [];
    },
  },

  Moderation: {
    waiting: (viewer: UserId, _: unknown, { services }: Context) => countWaiting(services.database, viewer),
    cases: (viewer: UserId, page: Page, context: Context) => readQueue(context.services.database, viewer, countOf(page, context)),
    case: findCase,
    appeals: (viewer: UserId, page: Page, context: Context) => readOpenAppeals(context.services.database, viewer, countOf(page, context)),
    record(viewer: UserId, page: Page, context: Context) {
      const { after = null } = page;
      if (after !== null && !/^\d{1,18}$/.test(after)) throw apiError('CURSOR_INVALID');
      return readRecord(context.services.database, viewer, after, countOf(page, context));
    },
    staff: async (_: unknown, __: unknown, { services }: Context) =>
      Promise.all((await staffOf(services)).map((id) => findPerson(services.database, id))),
  },

  Case: {
    person: ({ userId }: Case, _: unknown, { services }: Context) => findPerson(services.database, userId),
    reports: (found: Case, _: unknown, { services }: Context) => readOpenReports(services.database, found),
    otherReports: (found: Case, _: unknown, { services }: Context) => readOtherReports(services.database, found),
    post: ({ postId }: Case, _: unknown, { services }: Context) => postId && findEvidence(services, postId),
    async above({ postId }: Case, _: unknown, { services }: Context) {
      const post = postId && (await findEvidence(services, postId));
      return post ? readAbove(services, post) : [];
    },
    async profile(found: Case, _: unknown, { services }: Context) {
      const [first] = found.postId ? [] : await readOpenReports(services.database, found, 1);
      return first && profileAt(services, found.userId, first.place);
    },
  },

  Appeal: {
    decision: ({ userId, decisionId }: RecordEntry, _: unknown, { services }: Context) =>
      findDecision(services.database, userId, decisionId!),
  },

  ModeratedPerson: {
    role: ({ id }: Person, _: unknown, { services }: Context) => roleOf(services, id),
    lastDecision: async ({ id }: Person, _: unknown, { services, viewerId }: Context) =>
      id === viewerId ? null : (await findLastDecision(services.database, id))?.decisionId,
    history: ({ id }: Person, _: unknown, { services, viewerId }: Context) =>
      (id === viewerId ? readTold : readHistory)(services.database, id),
  },

  RecordEntry: {
    post: ({ postId, userDeleted }: RecordEntry, _: unknown, { services }: Context) =>
      postId && !userDeleted ? findEvidence(services, postId) : null,
    appealable: ({ decisionId, measures, appeal, isBygone }: RecordEntry) =>
      decisionId !== null && isStrike(measures) && appeal === null && !isBygone,
  },

  Evidence: {
    isMessage: ({ isMessage }: Evidence) => isMessage ?? false,
  },

  EvidencePicture: {
    url: ({ id }: Picture, _: unknown, { services: { pictures }, asker }: Context) =>
      `${pictures.urlOf(id, 'original', asker.publicUrl)}?signature=${pictures.signatures.sign(asEvidence(id))}`,
  },
};

async function findCase(viewer: UserId, { handle, postId: typed }: Named, context: Context): Promise<Case | undefined> {
  const { services } = context;
  const person = await personCalled(handle, context);
  if (person === undefined || person.id === viewer) return undefined;
  const ofPerson = { userId: person.id, postId: null };
  if (typed == null) return ofPerson;
  const postId = parsePostId(typed);
  const post = postId && (await findEvidence(services, postId));
  if (post?.authorId !== person.id) return undefined;
  if (post.closed && (await isClosedToModerator(post.postId, context))) return ofPerson;
  const ofPost = { userId: person.id, postId: post.postId };
  // What is deleted is no case, unless a report keeps it.
  return post.deleted && (await readOpenReports(services.database, ofPost, 1)).length === 0 ? ofPerson : ofPost;
}

function countOf({ first }: Page, { services }: Context): number {
  return pageRange({ first }, 'moderation', services.logId).count;
}
