import { numberOf } from '../../../events/position.ts';
import type { Context } from '../../context.ts';
import { posts } from '../../posts/api.ts';
import { reactions } from '../../reactions/api.ts';
import type { PostRow } from '../../rows.ts';
import { loadLine } from '../../threads/standing.ts';
import { originalOf, statusOf } from '../entities/status.ts';
import { entryAt, postIn } from '../ids.ts';
import { present } from '../paging.ts';
import { openRoute, route } from '../route.ts';
import type { Call } from '../route.ts';
import { found, notFound } from '../transport/refusal.ts';
import { write } from '../write.ts';
import { idsIn } from './accounts.ts';

/** Posts above and below, as many as Mastodon gives: apps do not page. */
const threadMax = { signedIn: [4_096, 4_096], signedOut: [40, 60] } as const;

export const statusRoutes = [
  openRoute('GET statuses/:id', 'read:statuses', async ({ params, context }) => found(await statusAt(params.required('id'), context))),
  openRoute('GET statuses', 'read:statuses', (call) => present(idsIn(call, 20).map((id) => statusAt(id, call.context)))),
  openRoute('GET statuses/:id/context', 'read:statuses', thread),
  route('GET statuses/:id/source', 'read:statuses', source),
  route('DELETE statuses/:id', 'write:statuses', remove),
];

export async function statusAt(number: string, context: Context): Promise<object | null> {
  const entry = await entryAt(number, context);
  return entry && statusOf(entry, context);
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
  return hidden
    ? { ...status, sensitive: true, spoiler_text: `Hidden answer${status.spoiler_text && `: ${status.spoiler_text}`}` }
    : status;
}

async function source(call: Call) {
  const { position, text, contentWarning } = await postIn(call);
  return { id: numberOf(position), text, spoiler_text: contentWarning ?? '' };
}

/** With `text`, for "delete and redraft". */
async function remove({ params, context }: Call) {
  const post = found(await entryAt(params.required('id'), context));
  if ((post.entry?.repostedBy ?? post.author.id) !== context.viewerId) throw notFound();
  const status = await statusOf(post, context);
  await write(context, post.entry ? reactions.Mutation.undoRepost : posts.Mutation.deletePost, { id: post.id });
  return { ...status, text: post.text };
}
