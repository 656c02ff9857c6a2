import type { CreatePostInput } from '../../../network/content/posts/service/create.ts';
import { restrictionOf } from '../../../network/content/posts/details.ts';
import type { ScheduledPost } from '../../../network/content/scheduled-posts/queries.ts';
import {
  cancelScheduledPost,
  schedulePost,
  updateScheduledPost,
  type ScheduleResult,
} from '../../../network/content/scheduled-posts/service/manage.ts';
import { getScheduledPost, listScheduledPosts } from '../../../network/content/scheduled-posts/service/read.ts';
import { parseIsoTime } from '../../../platform/iso-time.ts';
import { completeWrite } from '../complete-write.ts';
import { scheduledStatusId, toScheduledStatus } from '../entities/scheduled-status.ts';
import { linkToId, parseLimit } from '../pagination.ts';
import { beforeRedraft } from '../redrafts.ts';
import { route, type Call } from '../route.ts';
import { invalid, MastodonError, orNotFound } from '../transport/errors.ts';
import { hasScope } from '../transport/access.ts';

export const scheduledStatusRoutes = [
  route('GET scheduled_statuses', 'read:statuses', list),
  route('GET scheduled_statuses/:id', 'read:statuses', async (call) => toScheduledStatus(await requireScheduled(call), call.context)),
  route('PUT scheduled_statuses/:id', 'write:statuses', reschedule),
  route('DELETE scheduled_statuses/:id', 'write:statuses', cancel),
];

/** Handles `POST statuses` with `scheduled_at`. */
export function scheduleStatus(call: Call, input: CreatePostInput): Promise<object> {
  return respond(call, schedulePost(call.context, input, parseScheduledAt(call)));
}

async function reschedule(call: Call): Promise<object> {
  const { id } = await requireScheduled(call);
  const updated = updateScheduledPost(call.context, { id, scheduledAt: parseScheduledAt(call) });
  if (hasScope(call.context.session!, 'read:statuses')) return respond(call, updated);
  // The token has not sent the content, and may not read it.
  const { submitted } = await completeWrite(call.context, updated);
  const details = submitted.details.visibility ? { visibility: submitted.details.visibility } : {};
  return toScheduledStatus({ ...submitted, text: '', parentId: null, details }, call.context);
}

async function cancel(call: Call): Promise<object> {
  const { id, place, text, details } = await requireScheduled(call);
  await beforeRedraft({ ...details, id, place, text, restrictedTo: restrictionOf(details) }, call.context);
  await completeWrite(call.context, cancelScheduledPost(call.context, { id }));
  return {};
}

/** A user has few scheduled posts, so they are paginated in memory. */
async function list(call: Call): Promise<object[]> {
  const [maxId, minId, sinceId] = ['max_id', 'min_id', 'since_id'].map((name) => parseId(call, name));
  const inRange = (await listScheduledPosts(call.context))
    .map((post) => ({ post, id: scheduledStatusId(post) }))
    .filter(({ id }) => id < (maxId ?? Infinity) && id > (minId ?? sinceId ?? 0))
    .toSorted((a, b) => Number(b.id - a.id));
  const limit = parseLimit(call, 20);
  const page = minId === undefined ? inRange.slice(0, limit) : inRange.slice(-limit);
  if (page[0]) {
    const next = inRange.length > limit ? [linkToId(call, 'next', 'max_id', String(page.at(-1)!.id))] : [];
    call.reply.header('link', [...next, linkToId(call, 'prev', 'min_id', String(page[0].id))].join(', '));
  }
  return Promise.all(page.map(({ post }) => toScheduledStatus(post, call.context)));
}

async function respond({ context }: Call, pending: Promise<ScheduleResult>): Promise<object> {
  const { submitted, isLate } = await completeWrite(context, pending);
  const stored = isLate ? undefined : await getScheduledPost(context, submitted.id);
  return toScheduledStatus(stored ?? submitted, context);
}

async function requireScheduled({ params, context }: Call): Promise<ScheduledPost> {
  return orNotFound((await listScheduledPosts(context)).find((post) => String(scheduledStatusId(post)) === params.text('id')));
}

/** As in Mastodon, a time without an offset is in UTC. */
function parseScheduledAt({ params }: Call): number {
  const text = params.text('scheduled_at') ?? '';
  const time = parseIsoTime(text) ?? parseIsoTime(`${text}Z`);
  if (time === undefined) throw invalid('"scheduled_at" must be a date and time, such as 2030-01-31T12:00:00Z.');
  return time;
}

function parseId({ params }: Call, name: string): bigint | undefined {
  const text = params.text(name);
  if (text === undefined) return undefined;
  if (!/^\d{1,20}$/.test(text)) throw new MastodonError(400, `"${name}" must be a numeric id.`);
  return BigInt(text);
}
