import { viewerOf } from '../../../gateway/context.ts';
import { findActiveOrSuspended } from '../../graph/relationships/suspended.ts';
import { asReported, parseMessageId } from '../../messaging/direct-messages/events.ts';
import { findSentMessage } from '../../messaging/direct-messages/queries/messages.ts';
import type { Context } from '../../model/context.ts';
import { findPost, resolveUserId } from '../../model/lookups.ts';
import { parsePostId } from '../../model/values/post-id.ts';
import { fail, type Failure } from '../../model/result.ts';
import { findEvidence } from '../evidence/posts.ts';
import type { MakeReport } from './commands.ts';
import { explainUnreportable } from './deleted-content.ts';
import { findPastAccess, type AccessQuery } from './past-access.ts';
import { isMessageDeleted } from './queries.ts';
import { findChannelSubject } from '../channel-cases/report-subject.ts';
import { keyOf } from '../../model/rows/user-row.ts';

/** With the handle of its `author`, a post can be reported even if the reporter can no longer see it. */
export type ReportTarget =
  | { readonly handle: string }
  | { readonly messageId: string }
  | { readonly channelId: string }
  | { readonly postId: string; readonly author: string | null };

/** The account, channel, post or message that a report is recorded against. */
type Subject = Pick<MakeReport, 'userId' | 'postId' | 'versions' | 'invitedBy'>;

/** Fails unless the viewer has, or once had, access to the target. */
export async function findSubject(target: ReportTarget, context: Context): Promise<Subject | Failure> {
  if ('handle' in target) {
    const userId = await findActiveOrSuspended(target.handle, context);
    return userId ? { userId } : fail('user-not-found', 'handle');
  }
  if ('channelId' in target) return (await findChannelSubject(context, target.channelId)) ?? fail('channel-not-found', 'channelId');
  if ('messageId' in target) return findMessageSubject(target.messageId, context);
  return (await findPostSubject(target.postId, target.author, context)) ?? fail('post-not-found', 'postId');
}

async function findMessageSubject(text: string, context: Context): Promise<Subject | Failure> {
  const { services } = context;
  const id = parseMessageId(text);
  const sent = id && (await findSentMessage(services.database, viewerOf(context), id));
  if (!id || !sent) return fail('message-not-found', 'messageId');
  const message = (await isMessageDeleted(services.database, id)) && (await explainUnreportable(services, id, sent.place));
  if (message) return { ok: false, error: { code: 'message-not-found', message, field: ['messageId'] } };
  return { userId: sent.sender, postId: asReported(id) };
}

async function findPostSubject(id: string, author: string | null, context: Context): Promise<Subject | Failure | undefined> {
  const visible = await findPost(id, context);
  if (visible) {
    const subject = { userId: visible.author.id, postId: visible.id };
    return (visible.restrictedTo && visible.edited && (await withReadableVersions(subject, visible, context))) ?? subject;
  }
  const postId = parsePostId(id);
  const post = postId && author && (await findEvidence(context.services, postId));
  if (!post || post.isMessage || post.authorId !== (await resolveUserId(author, context))) return undefined;
  const subject = { userId: post.authorId, postId };
  const readable = post.restrictedTo ? await withReadableVersions(subject, post, context) : subject;
  const message = readable && post.deleted && (await explainUnreportable(context.services, postId, post.place));
  return message ? { ok: false, error: { code: 'post-not-found', message, field: ['postId'] } } : readable;
}

/** Limits the report of a restricted post to the versions that the viewer could read. Returns undefined if they never had access. */
async function withReadableVersions(
  subject: Required<Pick<Subject, 'userId' | 'postId'>>,
  { restrictedTo, channel }: Pick<AccessQuery, 'restrictedTo' | 'channel'>,
  context: Context,
): Promise<Subject | undefined> {
  const { services, loaders } = context;
  const reader = await loaders.users.load(viewerOf(context));
  if (reader === null) return undefined;
  const query = {
    postId: subject.postId,
    authorId: subject.userId,
    readerId: reader.id,
    readerKey: keyOf(reader),
    restrictedTo,
    channel,
  };
  const access = await findPastAccess(services.evidenceLog, query);
  if (access === undefined) return undefined;
  if (access.coversAllVersions) return subject;
  return { ...subject, versions: access.versions };
}
