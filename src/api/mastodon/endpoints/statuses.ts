import { all } from '../../../platform/maybe-promise.ts';
import { limits } from '../../../config/limits.ts';
import { translatorOf } from '../../../i18n/catalogue.ts';
import type { Context } from '../../../network/model/context.ts';
import type { PostRow } from '../../../network/model/rows/post-row.ts';
import { toAttachments } from '../entities/attachment.ts';
import { toDirectStatus } from '../entities/direct.ts';
import { formatTime } from '../entities/time.ts';
import { findMessageByNumericId } from '../messages.ts';
import { toPostStatus, toStatus, statusTextOf } from '../entities/status.ts';
import { findEntryByNumericId, requirePost } from '../ids.ts';
import { loadVisibleNamedUsers } from '../mentions.ts';
import { fromConnection } from '../readers.ts';
import { awaitNonNull } from '../pagination.ts';
import { beforeRedraft, toEditableText } from '../redrafts.ts';
import { getOwnPostFromLog } from '../../../network/content/posts/service/positions.ts';
import { redactStatus } from '../redaction.ts';
import { publicRoute, route, type Call } from '../route.ts';
import { orNotFound, notFound } from '../transport/errors.ts';
import { completeWrite } from '../complete-write.ts';
import { setAsyncRefreshHeader } from './async-refreshes.ts';
import { parseIds } from './accounts.ts';
import { respondWithStatuses } from './timelines.ts';
import { listPostVersions } from '../../../network/content/edits/service/read.ts';
import { deletePost } from '../../../network/content/posts/service/delete.ts';
import { listQuotes } from '../../../network/content/quotes/service.ts';
import { undoRepost } from '../../../network/content/reactions/service.ts';
import { getLine, listAncestors, listDescendants } from '../../../network/content/threads/service/read.ts';
import { attachmentsForRedraft } from './media.ts';
import { textToHtml } from '../../../network/model/html/text-html.ts';
import { listMentionedUsers } from '../../../network/content/posts/service/read.ts';

/** The most ancestors and descendants. Mastodon has the same limits for logged-out users, and allows 4,096 of each otherwise. */
const threadMax = { loggedIn: [limits.contextAncestorsMax, limits.contextDescendantsMax], loggedOut: [40, 60] } as const;

export const statusRoutes = [
  publicRoute('GET statuses/:id', 'read:statuses', async ({ params, context }) =>
    orNotFound(await findStatus(params.required('id'), context)),
  ),
  publicRoute('GET statuses', 'read:statuses', (call) => awaitNonNull(parseIds(call, 20).map((id) => findStatus(id, call.context)))),
  publicRoute('GET statuses/:id/context', 'read:statuses', thread),
  route('GET statuses/:id/source', 'read:statuses', source),
  publicRoute('GET statuses/:id/history', 'read:statuses', history),
  publicRoute('GET statuses/:id/quotes', 'read:statuses', async (call) => {
    const post = await requirePost(call);
    const read = fromConnection(`quotes/${post.id}`, (args) => listQuotes(call.context, post, args));
    return respondWithStatuses(call, read, false);
  }),
  route('DELETE statuses/:id', 'write:statuses', remove),
];

async function findStatus(numericId: string, context: Context): Promise<object | null> {
  const entry = await findEntryByNumericId(numericId, context);
  if (entry) return toStatus(entry, context);
  const message = await findMessageByNumericId(numericId, context);
  return message ? toDirectStatus(message, context) : null;
}

async function thread(call: Call) {
  const { context } = call;
  const post = await requirePost(call);
  setAsyncRefreshHeader(call, await context.services.fediverse?.backfillThread(context, post));
  await context.services.hydration.attachCache(context.loaders);
  const [ancestorsMax, descendantsMax] = context.viewerId ? threadMax.loggedIn : threadMax.loggedOut;
  const parts = await Promise.all([listAncestors(context, post, ancestorsMax), listDescendants(context, post, descendantsMax)]);
  const [ancestors, descendants] = await Promise.all(parts.map((rows) => Promise.all(rows.map((row) => toThreadStatus(row, context)))));
  return { ancestors, descendants };
}

/** A content warning is the only way to make every app collapse a hidden reply. */
async function toThreadStatus(post: PostRow, context: Context) {
  const [status, { hidden }] = await Promise.all([toPostStatus(post, context), getLine(context, post.id)]);
  if (!hidden) return status;
  const t = translatorOf((await context.services.about.read()).language);
  return { ...status, sensitive: true, spoiler_text: `${t('threads.hiddenReply')}${status.spoiler_text && `: ${status.spoiler_text}`}` };
}

/** Some apps redraft from this, and delete the post only after they have sent the new one. */
async function source(call: Call) {
  const { context } = call;
  const post = await requirePost(call);
  const isOwn = post.author.id === context.viewerId;
  if (isOwn) await beforeRedraft(post, context);
  const text = isOwn ? await toEditableText(post, context) : post.text;
  return { id: context.services.numericIds.format(post.position), text, spoiler_text: post.contentWarning ?? '' };
}

/** Oldest version first. */
async function history(call: Call) {
  const { context } = call;
  const post = await requirePost(call);
  const { content, spoiler_text, sensitive, created_at, account, media_attachments, emojis, poll } = await toPostStatus(post, context);
  const unchanged = { account, emojis, ...(poll && { poll }) };
  if (post.edited?.at == null) return [{ ...unchanged, content, spoiler_text, sensitive, created_at, media_attachments }];
  const listed = post.mentions && (await listMentionedUsers(context, post));
  const versions = (await listPostVersions(context, post, { first: limits.pageSizeMax })).toReversed();
  const named = await all(versions.map((version) => listed ?? loadVisibleNamedUsers(version, context)));
  const attachments = await all(versions.map(({ media }) => toAttachments(media, context)));
  return versions.map((version, index) => ({
    ...unchanged,
    content: textToHtml(statusTextOf(version), context.clientInfo.publicUrl, {
      users: named[index]!,
      resolvedNames: version.resolvedNames,
    }),
    spoiler_text: version.contentWarning ?? '',
    sensitive: version.sensitive,
    ...(poll && { poll: { ...poll, options: version.pollOptions.map((title, at) => ({ ...poll.options[at], title })) } }),
    created_at: formatTime(version.createdAt),
    media_attachments: attachments[index],
  }));
}

/** The response includes `text`, for "delete and redraft". */
async function remove({ params, context }: Call) {
  const post = (await findEntryByNumericId(params.required('id'), context)) ?? (await refuseDeleted(params.required('id'), context));
  if ((post.entry?.repostedBy ?? post.author.id) !== context.viewerId) throw notFound();
  const deletesMedia = params.flag('delete_media');
  const status = await toStatus(post, context);
  if (post.entry) {
    await completeWrite(context, undoRepost(context, { id: post.id }));
    return { ...status, text: '' };
  }
  await beforeRedraft(post, context);
  await completeWrite(context, deletePost(context, { id: post.id }));
  const { media = [] } = post;
  // The public URLs stop working either way, and the sweeper deletes the files unless they are posted again.
  const redraft = !deletesMedia && { media_attachments: await attachmentsForRedraft(media, context) };
  return redactStatus({ ...status, text: await toEditableText(post, context), ...redraft }, post, context);
}

/** A manager may have removed the post while the app still showed it. An app that ignores the error then redrafts its own copy. */
async function refuseDeleted(numericId: string, context: Context): Promise<never> {
  const position = context.services.numericIds.parse(numericId);
  const deleted = position && (await getOwnPostFromLog(context, position));
  if (deleted) await beforeRedraft(deleted, context);
  throw notFound();
}
