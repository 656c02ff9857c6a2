import { limits } from '../../../../../config/limits.ts';
import type { Queryable } from '../../../../../projections/postgres/database.ts';
import { live } from '../../../../model/sql/live-schema.ts';
import { shortHash } from '../../../stores/actors/commands.ts';
import { findRemoteObjects } from '../../../stores/objects/queries.ts';
import { documentOf, urisOf } from '../../../protocol/document.ts';
import { readTotal, saveReplyCount } from '../../../stores/remote-content/save-counts.ts';
import { ignoreFetchFailure } from '../../../delivery/tasks/task.ts';
import { readTime } from '../../../protocol/vocabulary/text.ts';
import { syncPosts } from '../tasks.ts';
import type { RepliesStep, Step } from './plan.ts';
import { readPage, type Round } from './round.ts';

// A thread is fetched breadth first, so that the limits cut off its deepest replies. Known posts are fetched too, because only their own
// documents lead to their replies.

export async function fetchThreadPost(round: Round, { uri, isFirst }: Extract<Step, { type: 'post' }>): Promise<void> {
  const { steps, seen } = round.plan;
  round.prefetch([uri, ...steps.slice(0, limits.backfillRequestsAtOnceMax).flatMap((step) => (step.type === 'post' ? step.uri : []))]);
  const document = await round.fetch(uri);
  if (document === undefined || (await round.store(uri)) === undefined) {
    // The recheck decides whether this means a deletion.
    if (seen.includes(shortHash(uri))) seen.splice(seen.indexOf(shortHash(uri)), 1);
    return;
  }
  if (isFirst) seen.push(shortHash(uri));
  const { id, replies, context, inReplyTo } = document;
  const toStep = (collection: unknown): RepliesStep => {
    const { items, next } = readPage(collection, id as string);
    return { type: 'replies', uris: urisOf(items.slice(0, limits.backfillRepliesMax)), next };
  };
  if (replies && readTotal(replies) !== 0) enqueue(round, [{ ...toStep(replies), parentUri: uri }]);
  // `context` lists the whole thread (FEP-7888). NodeBB lists its replies nowhere else.
  if (isFirst && context && (!replies || !inReplyTo)) enqueue(round, [toStep(context)]);
}

export async function listReplies(round: Round, step: RepliesStep): Promise<void> {
  const { services, plan } = round;
  const room = limits.backfillRepliesMax + 1 - plan.seen.length;
  const page = step.next !== undefined && step.uris.length < room ? await round.fetch(step.next) : undefined;
  if (page !== undefined) {
    const [parent] = step.parentUri === undefined ? [] : await findRemoteObjects(services.database, step.parentUri);
    if (parent) await saveReplyCount(services.database, parent, page);
    const { items, next } = readPage(page, step.next!);
    const listed = urisOf(items.slice(0, room).map((item) => documentOf(item)?.['object'] ?? item));
    const uris = [...new Set([...step.uris, ...listed])];
    const isRepeated = listed.length > 0 && uris.length === step.uris.length;
    plan.steps.unshift({ ...step, uris, next: isRepeated ? undefined : next });
    return;
  }
  const isWanted = (uri: string) => !plan.seen.includes(shortHash(uri)) && services.federation.client.allows(new URL(uri));
  const uris = await oldestFirst(round, [...new Set(step.uris)].filter(isWanted).slice(0, Math.max(0, room)));
  plan.seen.push(...uris.map(shortHash));
  plan.steps.unshift(...uris.map((uri) => ({ type: 'post', uri }) as const));
}

/** Replies are shown in the order of their arrival, but GoToSocial lists the newest first. The start of Mastodon's list has another order. */
async function oldestFirst(round: Round, uris: string[]): Promise<string[]> {
  if (uris.length < 2) return uris;
  // The replies on other servers need not wait for one that limits its rate.
  const dateOf = async (uri: string) => readTime((await round.fetch(uri).catch(ignoreFetchFailure))?.['published']);
  const [secondLast, last] = await Promise.all(uris.slice(-2).map(dateOf));
  if (secondLast !== undefined && last !== undefined && secondLast !== last) return secondLast > last ? uris.toReversed() : uris;
  // Dates often have whole seconds.
  const first = (await dateOf(uris[0]!)) ?? 0;
  return first > (last ?? secondLast ?? Infinity) ? uris.toReversed() : uris;
}

/** The recheck stays last. */
function enqueue({ plan: { steps } }: Round, added: readonly RepliesStep[]): void {
  steps.splice(-1, 0, ...added.filter(({ uris, next }) => uris.length > 0 || next !== undefined));
}

export async function recheckThread({ services, plan }: Round, postId: string): Promise<void> {
  const unwatched = (await findUnwatchedInThread(services.database, postId)).filter((uri) => !plan.seen.includes(shortHash(uri)));
  await syncPosts(services, unwatched.slice(0, limits.remoteBackfillMax));
}

/**
 * The posts whose edits and deletions nobody would deliver. Those that address a local user are left out, because a server that hides them behind
 * status 404 would make them look deleted.
 */
async function findUnwatchedInThread(db: Queryable, id: string): Promise<string[]> {
  const text = `with thread as (select coalesce((select thread_id from ${live}.thread_links where post_id = $1), $1) as id)
    select uri from (table thread union all select post_id from ${live}.thread_links where thread_id = (table thread)) members
    join ${live}.posts using (id) join ${live}.remote_objects using (id)
    where not exists (select from ${live}.follows where followee = posts.author_id)
      and not exists (select from ${live}.mentions where post_id = posts.id and strpos(user_key, '@') = 0)
      and not exists (select from ${live}.users where users.id = parent_author_id and host is null)
    order by id = $1 desc, random() limit ${limits.backfillRepliesMax + limits.remoteBackfillMax}`;
  return (await db.query<{ uri: string }>({ text, values: [id] })).map(({ uri }) => uri);
}
