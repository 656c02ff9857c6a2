import type { EventLog, NonEmpty, RecordedCommit } from '../../events/event-log.ts';
import { eventTypes } from '../../network/events.ts';
import type { DomainEvent } from '../../events/event-types.ts';
import type { ReportId } from '../../network/model/report-id.ts';
import type { ReportMade } from '../../network/moderation/reports/events.ts';
import type { DecisionId } from '../../network/moderation/decisions/events.ts';
import { asReported } from '../../network/messaging/direct-messages/events.ts';
import { userStreamOf } from '../../events/ids.ts';
import { isPublicOrUnlisted } from '../../network/content/posts/details.ts';
import type { RecordId } from '../../network/content/records/keys.ts';
import type { PostId } from '../../network/model/post-id.ts';
import type { StreamName, UserId } from '../../events/ids.ts';
import type { Image } from '../../network/model/image.ts';
import { imagesInEvent } from '../../network/instance/media/images-in-event.ts';
import type { JobContext } from '../jobs/context.ts';
import { readCommits } from './read-commits.ts';
import { profileImageKinds } from '../../network/identity/accounts/events.ts';

// Events are immutable, so deleted content stays in the log. `log copy --forget` redacts it: each event keeps its position, type and ids,
// but its personal fields are emptied. Content that is the subject of an open report or appeal is preserved.

/** The content that is deleted as of the head of the log, and the reports that are still open. */
interface Deleted {
  /** Includes direct messages. */
  readonly posts: ReadonlySet<PostId>;
  readonly records: ReadonlySet<RecordId>;
  /** Streams of accounts that were deleted. */
  readonly accounts: ReadonlySet<StreamName>;
  /** Avatars and header images that were replaced or removed, as `COMMIT INDEX KIND`. */
  readonly formerProfileImages: ReadonlySet<string>;
  readonly openReports: ReadonlyMap<ReportId, ReportMade>;
}

/** Identifies what was redacted, so that data outside the log can be filtered too. */
export interface Redactions {
  hasAccount(userId: UserId): boolean;
  /** True if only redacted events refer to the image, or if a deleted account never posted it. Valid once the whole log has been copied. */
  hasImage(id: string, owner: UserId | undefined): boolean;
}

/** Scans the log once, and returns a view of it in which deleted content is redacted. */
export async function redactDeleted(
  log: EventLog,
  { signal, report }: JobContext,
): Promise<EventLog & { readonly redactions: Redactions }> {
  const last = (await log.tail())?.position.commit ?? 0;
  const posts = new Set<PostId>();
  const records = new Set<RecordId>();
  const accounts = new Set<StreamName>();
  const openReports = new Map<ReportId, ReportMade>();
  const decidedPosts = new Map<DecisionId, PostId | null>();
  const openAppeals = new Set<DecisionId>();
  const formerProfileImages = new Set<string>();
  const currentProfileImages = new Map<string, string>();
  for await (const batch of readCommits(log, 'start', last, signal)) {
    for (const { stream, commit, events } of batch)
      for (const [index, event] of events.entries()) {
        if (event.type === 'PostDeleted') posts.add(event.postId);
        if (event.type === 'MessageDeleted') posts.add(asReported(event.messageId));
        if (event.type === 'RecordDeleted') records.add(event.recordId);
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
        for (const kind of profileImageKinds.filter((each) => event[each] !== undefined)) {
          const former = currentProfileImages.get(`${stream} ${kind}`);
          if (former) formerProfileImages.add(former);
          if (event[kind]) currentProfileImages.set(`${stream} ${kind}`, `${commit} ${index} ${kind}`);
        }
      }
    report({ phase: 'what is deleted', done: batch.at(-1)!.commit, total: last, unit: 'commits' });
  }
  for (const decisionId of openAppeals) {
    const postId = decidedPosts.get(decisionId);
    if (postId) posts.delete(postId);
  }
  const fieldsToRedact = createRedactionPolicy({ posts, records, accounts, formerProfileImages, openReports });
  const isImageRedacted = new Map<string, boolean>();
  function redact(commit: RecordedCommit): RecordedCommit {
    const redacted = redactCommit(commit, fieldsToRedact);
    for (const image of redacted.events.flatMap(imagesInEvent))
      if (isImageRedacted.get(image.id) !== false) isImageRedacted.set(image.id, isPlaceholder(image));
    return redacted;
  }
  const hasAccount = (userId: UserId) => accounts.has(userStreamOf(userId));
  return {
    ...log,
    redactions: { hasAccount, hasImage: (id, owner) => isImageRedacted.get(id) ?? (owner !== undefined && hasAccount(owner)) },
    async commitAt(position) {
      const commit = await log.commitAt(position);
      return commit && redact(commit);
    },
    async *subscribe(...args) {
      for await (const batch of log.subscribe(...args)) yield batch.map(redact);
    },
  };
}

/** Returns the fields to redact from an event, or undefined to leave it intact. */
type FieldsToRedact = (commit: RecordedCommit, event: DomainEvent, index: number) => readonly string[] | undefined;

/** Reports and moderation decisions are retained after an account is deleted, as they are in the read model. */
const moderationRecord = new Set<DomainEvent['type']>(['ReportMade', 'ModerationDecided', 'AppealAnswered']);

/** Events that an open report about an account preserves. Keys, votes, lists and muted words are not evidence. */
const evidence = new Set<DomainEvent['type']>(['UserRegistered', 'ProfileChanged', 'PostCreated', 'PostEdited', 'NoteMade', 'AppealMade']);

function createRedactionPolicy({ posts, records, accounts, formerProfileImages, openReports }: Deleted): FieldsToRedact {
  const reports = [...openReports.values()];
  const reportedPosts = new Set(reports.map(({ postId }) => postId));
  const reportedAccounts = new Set(reports.filter(({ postId }) => postId === undefined).map(({ userId }) => userStreamOf(userId)));
  const isRetained = (stream: StreamName, event: DomainEvent) =>
    moderationRecord.has(event.type) ||
    (reportedAccounts.has(stream) && evidence.has(event.type)) ||
    (isPostVersion(event) && reportedPosts.has(event.postId));
  return ({ stream, commit }, event, index) => {
    if (event.type === 'MessageSent') {
      // A report about the sender does not preserve the message, because moderators could not read it anyway.
      const id = asReported(event.messageId);
      return (accounts.has(stream) || posts.has(id)) && !reportedPosts.has(id) ? eventTypes.MessageSent.personal : undefined;
    }
    const isDeleted =
      accounts.has(stream) || (isPostVersion(event) && posts.has(event.postId)) || ('recordId' in event && records.has(event.recordId));
    if (!isDeleted) {
      if (event.type !== 'ProfileChanged' || isRetained(stream, event)) return undefined;
      const former = profileImageKinds.filter((kind) => formerProfileImages.has(`${commit} ${index} ${kind}`));
      return former.length > 0 ? former : undefined;
    }
    const personal: readonly string[] = eventTypes[event.type].personal;
    if (!isRetained(stream, event)) return personal;
    return personal.includes('passwordHash') ? ['passwordHash'] : undefined;
  };
}

const isPostVersion = (event: DomainEvent) => event.type === 'PostCreated' || event.type === 'PostEdited';

function redactCommit(commit: RecordedCommit, fieldsToRedact: FieldsToRedact): RecordedCommit {
  const fields = commit.events.map((event, index) => fieldsToRedact(commit, event, index));
  if (fields.every((names) => names === undefined)) return commit;
  const events = commit.events.map((event, index) => redactEvent(event, fields[index] ?? [])) as unknown as NonEmpty<DomainEvent>;
  // A command's fingerprint is a hash of its input, from which a short text could be guessed.
  return { ...commit, events, ...(commit.metadata && { metadata: { ...commit.metadata, fingerprint: '' } }) };
}

/** Empties string fields and omits optional ones. */
function redactEvent(event: DomainEvent, fieldNames: readonly string[]): DomainEvent {
  const fields = Object.entries(event).flatMap(([name, value]) => {
    if (!fieldNames.includes(name)) return [[name, value]];
    if (name === 'details' && isPostVersion(event)) {
      const media = event.details?.media?.map(placeholderFor);
      // Without its visibility, the thread would show everyone that there was a reply.
      const details = { ...(!isPublicOrUnlisted(event.details) && { visibility: event.details?.visibility }), ...(media && { media }) };
      return Object.keys(details).length > 0 ? [[name, details]] : [];
    }
    if (name === 'media' && event.type === 'MessageSent') return [[name, event.media?.map(placeholderFor)]];
    // Null records that the image was removed.
    if (event.type === 'ProfileChanged' && profileImageKinds.some((kind) => kind === name))
      return [[name, value && placeholderFor(value as Image)]];
    return typeof value === 'string' ? [[name, '']] : [];
  });
  return Object.fromEntries(fields) as DomainEvent;
}

/**
 * Keeps the image's random id, so that the copy produces the same `picture_uses` rows. The sweeper uses them to find the files to delete.
 */
const placeholderFor = ({ id }: Image): Image => ({ id, width: 1, height: 1, animated: false, blurhash: '' });

const isPlaceholder = ({ blurhash }: Image): boolean => blurhash === '';
