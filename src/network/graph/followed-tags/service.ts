import { sendCommand } from '../../../gateway/send-command.ts';
import { viewerOf } from '../../../gateway/context.ts';
import type { Context } from '../../model/context.ts';
import { waitForAtLeast, type AtLeast } from '../../model/read-your-writes.ts';
import { fail, toResult, type IdempotentInput, type Result } from '../../model/result.ts';
import { toTagKey } from './events.ts';
import { findFollowedTags } from './queries.ts';
import { isTopicKey, everyoneTag, parseFollowedTag } from '../../../text/tags.ts';

interface TagInput extends IdempotentInput {
  readonly tag: string;
}

export const followTag = (context: Context, input: TagInput): Promise<Result> => changeFollowedTag(context, 'FollowTag', input);
export const unfollowTag = (context: Context, input: TagInput): Promise<Result> => changeFollowedTag(context, 'UnfollowTag', input);

export async function listFollowedTags(context: Context, args: AtLeast = {}): Promise<string[]> {
  return (await loadFollowedTags(args, context)).flatMap(({ key, name }) => (isTopicKey(key) || key === everyoneTag ? [] : name));
}

export async function listFollowedTopics(context: Context, args: AtLeast): Promise<string[]> {
  return (await loadFollowedTags(args, context)).flatMap(({ key, name }) => (isTopicKey(key) ? name : []));
}

export async function followsTag(context: Context, args: { readonly tag: string } & AtLeast): Promise<boolean> {
  const wanted = toTagKey(args.tag);
  return context.viewerId !== null && (await loadFollowedTags(args, context)).some(({ key }) => key === wanted);
}

async function loadFollowedTags({ atLeast }: AtLeast, context: Context) {
  const viewerId = viewerOf(context);
  await waitForAtLeast(context, ['network'], atLeast);
  return context.loaders.once('followed tags', () => findFollowedTags(context.services.database, viewerId));
}

async function changeFollowedTag(context: Context, type: 'FollowTag' | 'UnfollowTag', input: TagInput): Promise<Result> {
  viewerOf(context);
  const tag = parseFollowedTag(input.tag.trim());
  if (tag === undefined) return fail('tag-invalid', 'tag');
  return toResult(await sendCommand(context, { type, tag: tag.name }, input.commandId), 'tag');
}
