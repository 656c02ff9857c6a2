import type { Position } from '../../../events/position.ts';
import type { Context } from '../../context.ts';
import { posts } from '../../posts/api.ts';
import type { PostRow } from '../../rows.ts';
import type { PostCreated } from '../../posts/events.ts';
import { rowOfNewPost } from '../../timelines/entry.ts';
import { originalOf } from '../entities/status.ts';
import { postAt } from '../ids.ts';
import { route } from '../route.ts';
import type { Call } from '../route.ts';
import type { Params } from '../transport/params.ts';
import { found, invalid, lacking } from '../transport/refusal.ts';
import { commandIdOf, write } from '../write.ts';
import { mediaIn } from './media.ts';
import { loadOwnUser, postingDefaults } from './profile.ts';

const visibilities = new Map<unknown, 'PUBLIC' | 'UNLISTED' | 'FOLLOWERS'>([
  ['public', 'PUBLIC'],
  ['unlisted', 'UNLISTED'],
  ['private', 'FOLLOWERS'],
]);

export const postingRoutes = [route('POST statuses', 'write:statuses', create)];

async function create(call: Call) {
  const { params, context } = call;
  if (params.has('scheduled_at')) throw lacking('scheduled posts');
  if (params.has('poll') || params.has('quoted_status_id')) throw lacking('polls or quotes');
  const parent = await postNamed('in_reply_to_id', call);
  const { postId, position, isLate } = await write(context, posts.Mutation.createPost, {
    ...contentIn(params),
    inReplyTo: parent?.id ?? null,
    visibility: await visibilityOf(params.text('visibility'), parent, context),
    media: await mediaIn(call),
    commandId: commandIdOf(call),
  });
  return originalOf(isLate ? await postInLog(position!, context) : found(await context.loaders.posts.load(postId!)), context);
}

async function postInLog(position: Position, context: Context): Promise<PostRow> {
  const { events, time } = found(await context.services.evidenceLog.commitAt(position));
  return rowOfNewPost(events[position.index] as PostCreated, await loadOwnUser(context), position, time);
}

function contentIn(params: Params) {
  return {
    // Forms end their lines so.
    text: params.raw('status')?.replaceAll('\r\n', '\n') ?? '',
    contentWarning: params.text('spoiler_text')?.trim() || null,
    sensitive: params.flag('sensitive') ?? null,
    language: params.text('language') ?? null,
  };
}

async function postNamed(name: string, { params, context }: Call): Promise<PostRow | undefined> {
  const number = params.text(name);
  return number === undefined ? undefined : found(await postAt(number, context));
}

/** Null leaves it to the network, which closes the posts of a locked account and answers to closed ones. */
async function visibilityOf(named: string | undefined, parent: PostRow | undefined, context: Context) {
  if (named !== undefined && !visibilities.has(named)) throw invalid('A visibility is public, unlisted, private or direct.');
  return visibilities.get(named ?? (parent?.closed ? undefined : (await postingDefaults.read(context)).get('privacy'))) ?? null;
}
