import { sendCommand } from '../../../gateway/send-command.ts';
import { viewerOf } from '../../../gateway/context.ts';
import { parseHashtag } from '../../../text/entities.ts';
import type { Context } from '../../model/context.ts';
import { waitForAtLeast } from '../../model/read-your-writes.ts';
import type { AtLeast } from '../../model/read-your-writes.ts';
import { fail, resultOf } from '../../model/result.ts';
import type { Idempotent, Result } from '../../model/result.ts';
import { keyOfTag } from './events.ts';
import { findFollowedTags } from './queries.ts';

interface TagInput extends Idempotent {
  readonly tag: string;
}

export const followTag = (context: Context, input: TagInput): Promise<Result> => change(context, 'FollowTag', input);
export const unfollowTag = (context: Context, input: TagInput): Promise<Result> => change(context, 'UnfollowTag', input);

export async function listFollowedTags(context: Context, args: AtLeast = {}): Promise<string[]> {
  return (await tagsOfViewer(args, context)).map(({ name }) => name);
}

export async function followsTag(context: Context, args: { readonly tag: string } & AtLeast): Promise<boolean> {
  const wanted = keyOfTag(args.tag);
  return context.viewerId !== null && (await tagsOfViewer(args, context)).some(({ key }) => key === wanted);
}

async function tagsOfViewer({ atLeast }: AtLeast, context: Context) {
  const viewerId = viewerOf(context);
  await waitForAtLeast(context, ['network'], atLeast);
  return context.loaders.once('followed tags', () => findFollowedTags(context.services.database, viewerId));
}

async function change(context: Context, type: 'FollowTag' | 'UnfollowTag', input: TagInput): Promise<Result> {
  viewerOf(context);
  const tag = parseHashtag(input.tag.trim());
  if (tag === undefined) return fail('tag-invalid', 'tag');
  return resultOf(await sendCommand(context, { type, tag: tag.name }, input.commandId), 'tag');
}
