import { sendCommand, viewerOf } from '../../gateway/context.ts';
import { limits } from '../../limits.ts';
import { waitForAtLeast } from '../context.ts';
import type { AtLeast, Context } from '../context.ts';
import { checkStorable, payloadOf, refused } from '../payloads.ts';
import type { Payload } from '../payloads.ts';
import type { PostRow } from '../rows.ts';
import { termOf } from './ends.ts';
import { patternOf } from './patterns.ts';
import { findMutedWords } from './queries.ts';
import type { MutedWord } from './queries.ts';

interface WordArguments {
  readonly input: { readonly word: string; readonly seconds?: number | null; readonly commandId?: string | null };
}

export const filters = {
  Query: {
    async mutedWords(_: unknown, { atLeast }: AtLeast, context: Context) {
      const viewerId = viewerOf(context);
      await waitForAtLeast(context, ['network'], atLeast);
      return findMutedWords(context.services.database, viewerId);
    },
  },

  Mutation: {
    muteWord: (_: unknown, args: WordArguments, context: Context) => change('MuteWord', args, context),
    unmuteWord: (_: unknown, args: WordArguments, context: Context) => change('UnmuteWord', args, context),
  },

  Post: {
    viewerMutedWords(post: PostRow, _: unknown, { services: { mutedWords }, loaders, viewerId }: Context) {
      const words = loaders.once('muted words', () => mutedWords.of(viewerId, loaders.reachedAt));
      const found = (all: readonly MutedWord[]) => mutedWords.foundIn(post, viewerId, all).map(({ word }) => word);
      // A promise for each post would cost a page more than all the rest of this.
      return words instanceof Promise ? words.then(found) : found(words);
    },
  },
};

const saysSomething = /[\p{L}\p{N}\p{So}\p{Sc}]/u;
/** Taken as it stands it would hide nothing, and its writer would not know why. */
const regularExpression = /^\/.+\/[a-z]{0,3}$|[.)\]][*+]|\\[bdsw]|\S\|\S|\[.+-.+\]|^\^\p{L}|\p{L}\*$/iu;
/** Some characters unfold into whole phrases, and a key of PostgreSQL has a limit. */
const patternBytesMax = 2_000;

async function change(type: 'MuteWord' | 'UnmuteWord', { input }: WordArguments, context: Context): Promise<Payload> {
  viewerOf(context);
  checkStorable(input.word, 'word');
  const word = input.word.trim().replaceAll(/\s+/gu, ' ');
  if (word.length > limits.mutedWordLengthMax) return refused('word-invalid', 'input', 'word');
  if (regularExpression.test(word)) return refused('word-is-expression', 'input', 'word');
  const pattern = patternOf(word);
  if (!saysSomething.test(pattern) || Buffer.byteLength(pattern) > patternBytesMax) return refused('word-invalid', 'input', 'word');
  const command = { type, word, ...termOf(input.seconds, context.services.clock) };
  return payloadOf(await sendCommand(context, command, input.commandId), 'word');
}
