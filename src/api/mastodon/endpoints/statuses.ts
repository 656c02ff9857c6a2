import { numberOf } from '../../../events/position.ts';
import { limits } from '../../../config/limits.ts';
import { translatorOf } from '../../../i18n/catalogue.ts';
import type { Context } from '../../../network/model/context.ts';
import { posts } from '../../../network/content/posts/resolvers.ts';
import { reactions } from '../../../network/content/reactions/resolvers.ts';
import type { PostRow } from '../../../network/model/rows.ts';
import { loadLine } from '../../../network/content/threads/standing.ts';
import { edits } from '../../../network/content/edits/resolvers.ts';
import { quotes } from '../../../network/content/quotes/resolvers.ts';
import { attachmentOf } from '../entities/attachment.ts';
import { directStatusOf } from '../entities/direct.ts';
import { htmlOf } from '../entities/html.ts';
import { timeOf } from '../entities/time.ts';
import { messageAt } from '../messages.ts';
import { originalOf, statusOf } from '../entities/status.ts';
import { entryAt, postIn } from '../ids.ts';
import { fromConnection, present } from '../paging.ts';
import { redactStatus } from '../redaction.ts';
import { openRoute, route } from '../route.ts';
import type { Call } from '../route.ts';
import { found, notFound } from '../transport/refusal.ts';
import { write } from '../write.ts';
import { idsIn } from './accounts.ts';
import { keepForRedraft } from './media.ts';
import { answerStatuses } from './timelines.ts';

/** Posts above and below, as many as Mastodon gives: apps do not page. */
const threadMax = { signedIn: [4_096, 4_096], signedOut: [40, 60] } as const;

export const statusRoutes = [
  openRoute('GET statuses/:id', 'read:statuses', async ({ params, context }) => found(await statusAt(params.required('id'), context))),
  openRoute('GET statuses', 'read:statuses', (call) => present(idsIn(call, 20).map((id) => statusAt(id, call.context)))),
  openRoute('GET statuses/:id/context', 'read:statuses', thread),
  route('GET statuses/:id/source', 'read:statuses', source),
  openRoute('GET statuses/:id/history', 'read:statuses', history),
  openRoute('GET statuses/:id/quotes', 'read:statuses', async (call) => {
    const post = await postIn(call);
    const read = fromConnection(`quotes/${post.id}`, (args) => quotes.Post.quotes(post, args, call.context));
    return answerStatuses(call, read, false);
  }),
  route('DELETE statuses/:id', 'write:statuses', remove),
];

async function statusAt(number: string, context: Context): Promise<object | null> {
  const entry = await entryAt(number, context);
  if (entry) return statusOf(entry, context);
  const message = await messageAt(number, context);
  return message ? directStatusOf(message, context) : null;
}

async function thread(call: Call) {
  const { viewerId, services } = call.context;
  const { id } = await postIn(call);
  const [above, below] = viewerId ? threadMax.signedIn : threadMax.signedOut;
  const parts = await Promise.all([services.readModel.ancestors(viewerId, id, above), services.readModel.thread(viewerId, id, 0, below)]);
  const [ancestors, descendants] = await Promise.all(parts.map((rows) => Promise.all(rows.map((row) => lineOf(row, call.context)))));
  return { ancestors, descendants };
}

/** A warning is the one way to make every app fold a hidden answer. */
async function lineOf(post: PostRow, context: Context) {
  const [status, { hidden }] = await Promise.all([originalOf(post, context), loadLine(post.id, context)]);
  if (!hidden) return status;
  const t = translatorOf((await context.services.about.read()).language);
  return { ...status, sensitive: true, spoiler_text: `${t('Hidden answer')}${status.spoiler_text && `: ${status.spoiler_text}`}` };
}

async function source(call: Call) {
  const { position, text, contentWarning } = await postIn(call);
  return { id: numberOf(position), text, spoiler_text: contentWarning ?? '' };
}

/** The oldest version first. */
async function history(call: Call) {
  const { context } = call;
  const post = await postIn(call);
  const { content, spoiler_text, sensitive, created_at, account, media_attachments, emojis, poll } = await originalOf(post, context);
  const unchanged = { account, emojis, ...(poll && { poll }) };
  if (!post.edited) return [{ ...unchanged, content, spoiler_text, sensitive, created_at, media_attachments }];
  return (await edits.Post.edits(post, { first: limits.pageSizeMax }, context)).toReversed().map((version) => ({
    ...unchanged,
    content: htmlOf(version.text, context.clientInfo.publicUrl),
    spoiler_text: version.contentWarning ?? '',
    sensitive: version.sensitive,
    ...(poll && { poll: { ...poll, options: version.pollOptions.map((title, at) => ({ ...poll.options[at], title })) } }),
    created_at: timeOf(version.createdAt),
    media_attachments: version.media.map(({ signed, ...picture }) => attachmentOf({ ...picture, ...(signed && { signed }) }, context)),
  }));
}

/** With `text`, for "delete and redraft". */
async function remove({ params, context }: Call) {
  const post = found(await entryAt(params.required('id'), context));
  if ((post.entry?.repostedBy ?? post.author.id) !== context.viewerId) throw notFound();
  const status = await statusOf(post, context);
  await write(context, post.entry ? reactions.Mutation.undoRepost : posts.Mutation.deletePost, { id: post.id });
  if (post.entry) return { ...status, text: '' };
  return redactStatus({ ...status, text: post.text, media_attachments: await keepForRedraft(post.media ?? [], context) }, post, context);
}
