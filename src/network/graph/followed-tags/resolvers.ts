import { sendCommand, viewerOf } from '../../../gateway/context.ts';
import { parseHashtag } from '../../../text/entities.ts';
import { waitForAtLeast } from '../../model/read-your-writes.ts';
import type { AtLeast } from '../../model/read-your-writes.ts';
import type { Context } from '../../model/context.ts';
import { payloadOf, refused } from '../../model/payloads.ts';
import type { Payload } from '../../model/graphql/payload.ts';
import { keyOfTag } from './events.ts';
import { findFollowedTags } from './queries.ts';

interface TagArguments {
  readonly input: { readonly tag: string; readonly commandId?: string | null };
}

export const followedTags = {
  Query: {
    followedTags: async (_: unknown, args: AtLeast, context: Context) => (await tagsOfViewer(args, context)).map(({ name }) => name),

    async followsTag(_: unknown, args: { tag: string } & AtLeast, context: Context) {
      const wanted = keyOfTag(args.tag);
      return context.viewerId !== null && (await tagsOfViewer(args, context)).some(({ key }) => key === wanted);
    },
  },

  Mutation: {
    followTag: (_: unknown, args: TagArguments, context: Context) => change('FollowTag', args, context),
    unfollowTag: (_: unknown, args: TagArguments, context: Context) => change('UnfollowTag', args, context),
  },
};

async function tagsOfViewer({ atLeast }: AtLeast, context: Context) {
  const viewerId = viewerOf(context);
  await waitForAtLeast(context, ['network'], atLeast);
  return context.loaders.once('followed tags', () => findFollowedTags(context.services.database, viewerId));
}

async function change(type: 'FollowTag' | 'UnfollowTag', { input }: TagArguments, context: Context): Promise<Payload> {
  viewerOf(context);
  const tag = parseHashtag(input.tag.trim());
  if (tag === undefined) return refused('tag-invalid', 'input', 'tag');
  return payloadOf(await sendCommand(context, { type, tag: tag.name }, input.commandId), 'tag');
}
