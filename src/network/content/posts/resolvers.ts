import { newPostId, parsePostId, timeOfPost } from '../../model/post-id.ts';
import { parseHandle } from '../../../events/ids.ts';
import type { PostDetails } from './events.ts';
import type { PostId } from '../../model/post-id.ts';
import { numberOf, positionOfNumber } from '../../../events/position.ts';
import { limits } from '../../../config/limits.ts';
import type { PostRow } from '../../model/rows.ts';
import { hasMoreGraphemes, isVisible } from '../../../text/visible-text.ts';
import type { AtLeast } from '../../model/read-your-writes.ts';
import type { Context } from '../../model/context.ts';
import { badUserInput } from '../../../gateway/errors.ts';
import { loadOrWait, waitForAtLeast } from '../../model/read-your-writes.ts';
import { checkStorable } from '../../model/storable.ts';
import { payloadOf, refused } from '../../model/payloads.ts';
import { sendCommand, viewerOf } from '../../../gateway/context.ts';
import type { Payload } from '../../model/graphql/payload.ts';
import { claimForPost } from '../../instance/media/resolvers.ts';
import type { MediaInput } from '../../instance/media/resolvers.ts';
import { parsePoll } from '../polls/resolvers.ts';
import type { PollInput } from '../polls/resolvers.ts';
import { findQuoted } from '../quotes/resolvers.ts';
import { addresseesOfAnswer } from '../threads/addressees.ts';
import type { AnswerRule } from '../threads/events.ts';
import { loadStanding } from '../threads/standing.ts';
import type { UserId } from '../../../events/ids.ts';
import type { CreatePost } from './commands.ts';
import { normalizeText } from './typed-text.ts';

interface CreatePostInput {
  readonly text: string;
  readonly inReplyTo?: string | null;
  readonly without?: readonly string[] | null;
  readonly whoMayAnswer?: Uppercase<AnswerRule> | null;
  readonly contentWarning?: string | null;
  readonly sensitive?: boolean | null;
  readonly language?: string | null;
  readonly visibility?: 'PUBLIC' | 'UNLISTED' | 'FOLLOWERS' | null;
  readonly media?: readonly MediaInput[] | null;
  readonly quote?: string | null;
  readonly poll?: PollInput | null;
  readonly commandId?: string | null;
}

interface DeletePostInput {
  readonly id: string;
  readonly commandId?: string | null;
}

/** `postId`: of an accepted command. */
interface PostPayload extends Payload {
  readonly postId?: PostId;
}

declare module '../../model/graphql/sources.ts' {
  interface Sources {
    PostPayload: PostPayload;
  }
}

export const posts = {
  Query: {
    async post(_: unknown, { id, atLeast }: { id: string } & AtLeast, context: Context) {
      await waitForAtLeast(context, ['network'], atLeast);
      const postId = parsePostId(id);
      if (postId === undefined) return null;
      await context.services.hydration.attachCache(context.loaders);
      return context.loaders.shownPost(postId);
    },

    async postByUrl(_: unknown, { url, atLeast }: { url: string } & AtLeast, context: Context): Promise<PostRow | null> {
      await waitForAtLeast(context, ['network'], atLeast);
      const { services, loaders } = context;
      const { publicUrl } = context.clientInfo;
      const path = url.startsWith(`${publicUrl}/`) ? url.slice(publicUrl.length) : url;
      const [, handle = '', number = ''] = /^\/@(\w+)\/(\d+)$/.exec(path) ?? [];
      const position = positionOfNumber(services.logId, number);
      const postId = position && (await services.readModel.postIdAt(position));
      const post = postId ? await loaders.posts.load(postId) : null;
      return post?.author.handle === parseHandle(handle) ? post : null;
    },
  },

  Post: {
    media: ({ media = [], closed }: PostRow) => (closed ? media.map((picture) => ({ ...picture, signed: true })) : media),
    createdAt: ({ id, createdAt }: PostRow) => timeOfPost(id, createdAt),
    url: ({ author, position }: PostRow, _: unknown, { clientInfo }: Context) =>
      `${clientInfo.publicUrl}/@${author.handle}/${numberOf(position)}`,
  },

  Mutation: {
    async createPost(_: unknown, { input }: { input: CreatePostInput }, context: Context): Promise<PostPayload> {
      viewerOf(context);
      checkStorable(input.text, 'text');
      const text = normalizeText(input.text, context);
      let details = detailsOf(input);
      const { inReplyTo, to, closed, refusal } = await findTalk({ ...input, text }, context);
      if (refusal && !inReplyTo) return refused(refusal, 'input', 'inReplyTo');
      if (to?.length) details = { ...details, to };
      if (input.poll) details = { ...details, poll: parsePoll(input.poll, context.services.clock) };
      const quoted = typeof input.quote === 'string' ? await findQuoted(input.quote, context) : undefined;
      if (quoted?.quote) details = { ...details, quote: quoted.quote };
      else if (quoted?.refusal) return refused(quoted.refusal, 'input', 'quote');
      if (input.media?.length) {
        const media = await claimForPost(context, input.media);
        if (!media.every((picture) => picture !== undefined))
          return refused('media-not-found', 'input', 'media', String(media.indexOf(undefined)));
        details = { ...details, media };
      }
      const postId = newPostId(context.services.clock, context.services.random);
      const command = {
        type: 'CreatePost',
        postId,
        text,
        ...(inReplyTo && { inReplyTo }),
        ...(details && { details }),
        ...(input.visibility === 'PUBLIC' ? { closed: false } : closed && { closed }),
        ...(quoted?.refusal && { quotesNothing: true as const }),
      } as const;
      const result = await sendCommand(context, command, input.commandId);
      if (!result.accepted && result.rejection === 'post-not-found')
        return { commandId: result.commandId, ...refused(refusal ?? result.rejection, 'input', refusal ? 'inReplyTo' : 'quote') };
      if (!result.accepted) return payloadOf(result, 'text');
      return { ...payloadOf(result, 'text'), ...(result.postId ? { postId: result.postId } : {}) };
    },

    async deletePost(_: unknown, { input }: { input: DeletePostInput }, context: Context) {
      const viewerId = viewerOf(context);
      const postId = parsePostId(input.id);
      if (postId === undefined) return refused('post-not-found', 'input', 'id');
      const post = await loadOrWait(context, context.loaders.posts, postId);
      // The viewer may have deleted it before. Only the viewer's actor knows.
      const authorId = post?.author.id ?? viewerId;
      const result = await sendCommand(context, { type: 'DeletePost', postId, authorId }, input.commandId);
      return { ...payloadOf(result, 'id'), deletedId: result.accepted ? postId : null };
    },
  },

  PostPayload: {
    async post({ postId, position }: PostPayload, _: unknown, context: Context) {
      if (postId === undefined) return null;
      await waitForAtLeast(context, ['network'], position);
      await context.services.hydration.attachCache(context.loaders);
      return context.loaders.shownPost(postId);
    },
  },
};

/** What the author adds to the text; undefined for a plain post. @throws BAD_USER_INPUT */
export function detailsOf({
  contentWarning,
  sensitive,
  language,
  visibility,
  whoMayAnswer,
  inReplyTo,
}: CreatePostInput): PostDetails | undefined {
  const answers = (whoMayAnswer?.toLowerCase() ?? 'everybody') as AnswerRule;
  if (answers !== 'everybody' && typeof inReplyTo === 'string')
    throw badUserInput('The first post of a thread says who may answer: leave that out of an answer.');
  const warning = typeof contentWarning === 'string' ? parseContentWarning(contentWarning) : undefined;
  const details: PostDetails = {
    ...(warning !== undefined && { contentWarning: warning }),
    ...((sensitive || warning !== undefined) && { sensitive: true }),
    ...(typeof language === 'string' && { language: parseLanguage(language) }),
    ...(visibility === 'UNLISTED' && { visibility: 'unlisted' }),
    ...(visibility === 'FOLLOWERS' && { visibility: 'followers' }),
    ...(answers !== 'everybody' && { answers }),
  };
  return Object.keys(details).length === 0 ? undefined : details;
}

function parseContentWarning(typed: string): string {
  checkStorable(typed, 'contentWarning');
  const warning = typed.trim();
  if (isVisible(warning) && Buffer.byteLength(warning) <= limits.postBytesMax && !hasMoreGraphemes(warning, limits.postGraphemesMax))
    return warning;
  throw badUserInput(`A content warning has 1 to ${limits.postGraphemesMax} characters, and at most ${limits.postBytesMax} bytes.`);
}

/** The usual spelling of a BCP 47 tag. */
function parseLanguage(typed: string): string {
  try {
    const [language] = typed.length <= 35 ? Intl.getCanonicalLocales(typed) : [];
    if (language !== undefined) return language;
  } catch {
    // Not a tag.
  }
  throw badUserInput('A language is a tag of BCP 47, such as "en" or "pt-BR".');
}

/** Where a new post stands in the talk. With a `refusal` and a parent, only a command that is a repeated one is accepted. */
interface Talk {
  readonly inReplyTo?: CreatePost['inReplyTo'];
  readonly to?: readonly UserId[];
  /** Of the parent. */
  readonly closed?: true | undefined;
  readonly refusal?: 'post-not-found' | 'answers-closed';
}

async function findTalk({ inReplyTo, text, without, commandId }: CreatePostInput, context: Context): Promise<Talk> {
  if (inReplyTo === null || inReplyTo === undefined) return {};
  const postId = parsePostId(inReplyTo);
  if (postId === undefined) return { refusal: 'post-not-found' };
  // A repeated command gets the answer of the first time, also when the parent has gone or closed since. Only the actor knows whether it is one.
  const ifRepeated = typeof commandId === 'string' ? { inReplyTo: { postId } } : {};
  const parent = await loadOrWait(context, context.loaders.posts, postId);
  if (parent === null) return { ...ifRepeated, refusal: 'post-not-found' };
  const [{ mayAnswer }, to] = await Promise.all([loadStanding(postId, context), addresseesOfAnswer(parent, text, without ?? [], context)]);
  return mayAnswer
    ? { inReplyTo: { postId, authorId: parent.author.id }, to, closed: parent.closed }
    : { ...ifRepeated, refusal: 'answers-closed' };
}
