import type { EventLog, NonEmpty, RecordedCommit } from '../../events/event-log.ts';
import { eventTypes } from '../../network/events.ts';
import type { DomainEvent } from '../../events/event-types.ts';
import type { ReportId } from '../../network/model/report-id.ts';
import type { ReportMade } from '../../network/moderation/reports/events.ts';
import type { DecisionId } from '../../network/moderation/decisions/events.ts';
import { asReported } from '../../network/messaging/direct-messages/events.ts';
import { userStreamOf } from '../../events/ids.ts';
import { isPublicOrUnlisted } from '../../network/content/posts/details.ts';
import type { PostId } from '../../network/model/post-id.ts';
import type { StreamName, UserId } from '../../events/ids.ts';
import type { Image } from '../../network/model/image.ts';
import { imagesInEvent } from '../../network/instance/media/images-in-event.ts';
import type { JobContext } from '../jobs/context.ts';
import { readCommits } from './read-commits.ts';
import { profileImageKinds } from '../../network/identity/accounts/events.ts';

// What users have deleted stays in the log, since events are never changed. A copy can leave out what they wrote: each event keeps its place, its
// type and its ids, and the fields that say something about a person are empty. What a report or an appeal names is spared while it is open.

/** As things are at the end of the log. */
interface Deleted {
  /** And messages. */
  readonly posts: ReadonlySet<PostId>;
  /** Streams of accounts that were deleted. */
  readonly accounts: ReadonlySet<StreamName>;
  /** Avatars and headers that were replaced or taken away, as `COMMIT INDEX FACE`. */
  readonly formerFaces: ReadonlySet<string>;
  readonly openReports: ReadonlyMap<ReportId, ReportMade>;
}

/** What a copy leaves out, for the data outside the log. */
export interface Forgotten {
  hasAccount(userId: UserId): boolean;
  /** True if only redacted events name the picture, or if a deleted account never posted it. Valid once the whole log has been copied. */
  hasPicture(id: string, owner: UserId | undefined): boolean;
}

/** The same log without the personal fields of what is deleted by now. Reads the log once. */
export async function forgetDeleted(log: EventLog, { signal, report }: JobContext): Promise<EventLog & { readonly forgotten: Forgotten }> {
  const last = (await log.tail())?.position.commit ?? 0;
  const posts = new Set<PostId>();
  const accounts = new Set<StreamName>();
  const openReports = new Map<ReportId, ReportMade>();
  const decidedPosts = new Map<DecisionId, PostId | null>();
  const openAppeals = new Set<DecisionId>();
  const formerFaces = new Set<string>();
  const currentFaces = new Map<string, string>();
  for await (const batch of readCommits(log, 'start', last, signal)) {
    for (const { stream, commit, events } of batch)
      for (const [index, event] of events.entries()) {
        if (event.type === 'PostDeleted') posts.add(event.postId);
        if (event.type === 'MessageDeleted') posts.add(asReported(event.messageId));
        if (event.type === 'AccountDeleted') accounts.add(stream);
        if (event.type === 'ReportMade') openReports.set(event.reportId, event);
        if (event.type === 'ReportClosed') openReports.delete(event.reportId);
        if (event.type === 'ModerationDecided') {
          for (const id of event.reportIds) openReports.delete(id);
          decidedPosts.set(event.decisionId, event.postId);
        }
        if (event.type === 'AppealMade') openAppeals.add(event.decisionId);
        if (event.type === 'AppealAnswered') openAppeals.delete(event.decisionId);
        if (event.type !== 'ProfileChanged') continue;
        for (const face of profileImageKinds.filter((each) => event[each] !== undefined)) {
          const former = currentFaces.get(`${stream} ${face}`);
          if (former) formerFaces.add(former);
          if (event[face]) currentFaces.set(`${stream} ${face}`, `${commit} ${index} ${face}`);
        }
      }
    report({ phase: 'what is deleted', done: batch.at(-1)!.commit, total: last, unit: 'commits' });
  }
  for (const decisionId of openAppeals) {
    const postId = decidedPosts.get(decisionId);
    if (postId) posts.delete(postId);
  }
  const toForget = personalFieldsOf({ posts, accounts, formerFaces, openReports });
  const isPictureForgotten = new Map<string, boolean>();
  function forget(commit: RecordedCommit): RecordedCommit {
    const redacted = withoutDeleted(commit, toForget);
    for (const picture of redacted.events.flatMap(imagesInEvent))
      if (isPictureForgotten.get(picture.id) !== false) isPictureForgotten.set(picture.id, isPlaceholder(picture));
    return redacted;
  }
  const hasAccount = (userId: UserId) => accounts.has(userStreamOf(userId));
  return {
    ...log,
    forgotten: { hasAccount, hasPicture: (id, owner) => isPictureForgotten.get(id) ?? (owner !== undefined && hasAccount(owner)) },
    async commitAt(position) {
      const commit = await log.commitAt(position);
      return commit && forget(commit);
    },
    async *subscribe(...about) {
      for await (const batch of log.subscribe(...about)) yield batch.map(forget);
    },
  };
}

/** Names the fields of an event that are to be forgotten; undefined for one that stays whole. */
type FieldsToForget = (commit: RecordedCommit, event: DomainEvent, index: number) => readonly string[] | undefined;

/** Operators keep what they were told and what they decided, also when the person has left: as the read model does. */
const onRecord = new Set<DomainEvent['type']>(['ReportMade', 'ModerationDecided', 'AppealAnswered']);

/** What the report of an account keeps. Its keys, votes, lists and muted words are no evidence. */
const evidence = new Set<DomainEvent['type']>(['UserRegistered', 'ProfileChanged', 'PostCreated', 'PostEdited', 'NoteMade', 'AppealMade']);

function personalFieldsOf({ posts, accounts, formerFaces, openReports }: Deleted): FieldsToForget {
  const reports = [...openReports.values()];
  const reportedPosts = new Set(reports.map(({ postId }) => postId));
  const reportedAccounts = new Set(reports.filter(({ postId }) => postId === undefined).map(({ userId }) => userStreamOf(userId)));
  const isKept = (stream: StreamName, event: DomainEvent) =>
    onRecord.has(event.type) ||
    (reportedAccounts.has(stream) && evidence.has(event.type)) ||
    (isVersion(event) && reportedPosts.has(event.postId));
  return ({ stream, commit }, event, index) => {
    if (event.type === 'MessageSent') {
      // A report of its sender does not keep it: moderators could not read it anyway.
      const id = asReported(event.messageId);
      return (accounts.has(stream) || posts.has(id)) && !reportedPosts.has(id) ? eventTypes.MessageSent.personal : undefined;
    }
    const isDeleted = accounts.has(stream) || (isVersion(event) && posts.has(event.postId));
    if (!isDeleted) {
      if (event.type !== 'ProfileChanged' || isKept(stream, event)) return undefined;
      const former = profileImageKinds.filter((face) => formerFaces.has(`${commit} ${index} ${face}`));
      return former.length > 0 ? former : undefined;
    }
    const personal: readonly string[] = eventTypes[event.type].personal;
    if (!isKept(stream, event)) return personal;
    return personal.includes('passwordHash') ? ['passwordHash'] : undefined;
  };
}

const isVersion = (event: DomainEvent) => event.type === 'PostCreated' || event.type === 'PostEdited';

function withoutDeleted(commit: RecordedCommit, toForget: FieldsToForget): RecordedCommit {
  const fields = commit.events.map((event, index) => toForget(commit, event, index));
  if (fields.every((names) => names === undefined)) return commit;
  const events = commit.events.map((event, index) => without(event, fields[index] ?? [])) as unknown as NonEmpty<DomainEvent>;
  // The fingerprint of a command is a hash of what it said: a short text could be guessed from it.
  return { ...commit, events, ...(commit.metadata && { metadata: { ...commit.metadata, fingerprint: '' } }) };
}

/** Texts become empty. What an event may lack is left out. */
function without(event: DomainEvent, forgotten: readonly string[]): DomainEvent {
  const fields = Object.entries(event).flatMap(([name, value]) => {
    if (!forgotten.includes(name)) return [[name, value]];
    if (name === 'details' && isVersion(event)) {
      const media = event.details?.media?.map(placeholderFor);
      // Without its visibility, the thread would show everyone that there was a reply.
      const details = { ...(!isPublicOrUnlisted(event.details) && { visibility: event.details?.visibility }), ...(media && { media }) };
      return Object.keys(details).length > 0 ? [[name, details]] : [];
    }
    if (name === 'media' && event.type === 'MessageSent') return [[name, event.media?.map(placeholderFor)]];
    // Null records that the picture was removed.
    if (event.type === 'ProfileChanged' && profileImageKinds.some((face) => face === name))
      return [[name, value && placeholderFor(value as Image)]];
    return typeof value === 'string' ? [[name, '']] : [];
  });
  return Object.fromEntries(fields) as DomainEvent;
}

/** Keeps the random id, so that the copy gives the same rows in `picture_uses`, from which the sweeper learns which files to delete. */
const placeholderFor = ({ id }: Image): Image => ({ id, width: 1, height: 1, animated: false, blurhash: '' });

const isPlaceholder = ({ blurhash }: Image): boolean => blurhash === '';
