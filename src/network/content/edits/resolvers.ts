import { hash } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import { pageRange } from '../../../gateway/connections.ts';
import { sendCommand, viewerOf } from '../../../gateway/context.ts';
import { badUserInput } from '../../../gateway/errors.ts';
import { limits } from '../../../config/limits.ts';
import { entitiesOf } from '../../../text/entities.ts';
import { waitForLogTail } from '../../model/read-your-writes.ts';
import type { Context } from '../../model/context.ts';
import { claimForPost } from '../../instance/media/resolvers.ts';
import type { MediaInput } from '../../instance/media/resolvers.ts';
import { readableVersions } from '../../moderation/evidence/service.ts';
import type { Evidence } from '../../moderation/evidence/posts.ts';
import { checkStorable } from '../../model/storable.ts';
import { payloadOf, refused } from '../../model/payloads.ts';
import type { Payload } from '../../model/graphql/payload.ts';
import { editPoll } from '../polls/edit.ts';
import type { PollEditInput } from '../polls/edit.ts';
import { detailsOf } from '../posts/resolvers.ts';
import { parsePostId } from '../../model/post-id.ts';
import type { PostId } from '../../model/post-id.ts';
import type { PostRow } from '../../model/rows.ts';
import { rowAfterEdit } from './events.ts';
import { readHistory, withPolls } from './history.ts';
import { readVersions } from './versions.ts';
import type { Version } from './versions.ts';
import { normalizeText } from '../posts/typed-text.ts';

interface EditInput {
  readonly id: string;
  readonly text?: string | null;
  readonly contentWarning?: string | null;
  readonly sensitive?: boolean | null;
  readonly language?: string | null;
  readonly media?: readonly MediaInput[] | null;
  readonly poll?: PollEditInput | null;
  readonly commandId?: string | null;
}

/** Of devices that edit one post at once, each try lets one through. */
const triesMax = 5;

export const edits = {
  Mutation: {
    async editPost(_: unknown, { input }: { input: EditInput }, context: Context) {
      viewerOf(context);
      checkStorable(input.text ?? '', 'text');
      const postId = parsePostId(input.id);
      if (postId === undefined) return refused('post-not-found', 'input', 'id');
      for (let tries = 1; ; tries += 1) {
        const payload = await tryEdit(postId, input, context);
        if (payload.userErrors[0]?.code !== 'edited-meanwhile' || tries === triesMax)
          return { ...payload, ...(payload.position && { postId }) };
      }
    },
  },

  Subscription: {
    postChanges(_: unknown, { ids }: { ids?: readonly string[] | null }, context: Context) {
      if (ids && ids.length > limits.pageSizeMax) throw badUserInput(`"ids" takes up to ${limits.pageSizeMax} posts.`);
      const { postWatchers, readModel } = context.services;
      const viewer = ids ? context.viewerId : viewerOf(context);
      return postWatchers.watch(
        viewer,
        ids?.flatMap((id) => parsePostId(id) ?? []),
        readModel,
      );
    },
  },

  Post: {
    editedAt: ({ edited }: PostRow) => edited?.at,
    async edits(post: PostRow, { first }: { first: number | null }, context: Context) {
      const { count } = pageRange({ first }, 'edits', context.services.logId);
      return (await readHistory(post, count, context)).map((version) => shown(version, post));
    },
  },

  Evidence: {
    edits: async (post: Evidence, _: unknown, { services }: Context) =>
      readableVersions(post, withPolls(await readVersions(services, post.postId, null, post.cutoff.history))).map((version) =>
        shown(version, {}),
      ),
  },
};

/** A picture that was taken out is served no more. */
function shown({ media = [], sensitive, ...version }: Version, now: Pick<PostRow, 'media' | 'closed'>) {
  const kept = media.filter(({ id }) => now.media?.some((each) => each.id === id)).map((picture) => ({ ...picture, signed: now.closed }));
  return {
    ...version,
    sensitive: sensitive ?? false,
    pollOptions: version.poll?.options ?? [],
    media: kept,
    removedMediaCount: media.length - kept.length,
  };
}

async function tryEdit(postId: PostId, input: EditInput, context: Context): Promise<Payload> {
  await waitForLogTail(context.services);
  const post = await context.loaders.posts.clear(postId).load(postId);
  if (post && post.author.id !== context.viewerId) return refused('cannot-edit-others', 'input', 'id');
  // Also without a post: only the actor knows whether the command is a repeated one.
  const content = post ? await contentOf(input, post, context) : { text: '', details: {} };
  if ('userErrors' in content) return content;
  const edit = {
    postId,
    ...content,
    number: post ? (post.edited?.count ?? 0) + 1 : 0,
    formerHandles: entitiesOf(post?.text ?? '').handles,
    ...(post?.poll && post.poll.endsAt <= context.services.clock.now() && { isPollOver: true as const }),
    ...(content.text === post?.text && { keepsText: true as const }),
  };
  const after = post && rowAfterEdit(post, { type: 'PostEdited', ...edit }, 0);
  const changesNothing = isDeepStrictEqual({ ...post, edited: null }, { ...after, edited: null });
  const result = await sendCommand(context, { type: 'EditPost', ...edit, changesNothing, asked: hashOf(input) }, input.commandId);
  return payloadOf(result, !result.accepted && ['post-empty', 'post-too-long'].includes(result.rejection) ? 'text' : 'id');
}

async function contentOf(input: EditInput, post: PostRow, context: Context) {
  const { text = post.text, contentWarning = post.contentWarning, language = post.language } = input;
  // A warning makes a post sensitive, so that goes with it.
  const { sensitive = post.sensitive && post.contentWarning === null } = input;
  const visibility = post.closed ? 'FOLLOWERS' : post.unlisted ? 'UNLISTED' : 'PUBLIC';
  const details = detailsOf({ text: '', contentWarning, sensitive, language, visibility });
  const media = input.media === undefined ? (post.media ?? []) : await claimForPost(context, input.media ?? [], post.media);
  if (!media.every((picture) => picture !== undefined))
    return refused('media-not-found', 'input', 'media', String(media.findIndex((picture) => !picture)));
  if (input.poll && !post.poll) return refused('no-poll', 'input', 'poll');
  const poll = input.poll && post.poll && editPoll(post.poll, input.poll, context.services);
  return {
    text: text === post.text ? text : normalizeText(text ?? '', context),
    details: { ...details, ...(poll && { poll }), ...(media.length > 0 && { media }) },
  };
}

function hashOf(input: EditInput): string {
  const inOrder = [
    'text',
    'contentWarning',
    'sensitive',
    'language',
    'media',
    'id',
    'description',
    'focus',
    'x',
    'y',
    'poll',
    'options',
    'seconds',
  ];
  return hash('sha256', JSON.stringify(input, inOrder), 'base64url');
}
