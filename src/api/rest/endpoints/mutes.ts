import { muteUser, unmuteUser } from '../../../network/graph/blocks/service.ts';
import { listMutedWords, muteWord, unmuteWord } from '../../../network/graph/filters/service/muted-words.ts';
import { waitForAtLeast } from '../../../network/model/read-your-writes.ts';
import { defineEndpoint, type Endpoint } from '../endpoint.ts';
import { malformed, unwrap } from '../errors.ts';
import { requireAccount, userInput } from '../users.ts';

const word = { description: 'A word, phrase, hashtag or emoji.', required: true, example: 'spoiler' } as const;
const seconds = { description: 'The duration in seconds, at least "60". Omit it to mute indefinitely.', example: '86400' };

export const muteEndpoints: readonly Endpoint[] = [
  defineEndpoint({
    method: 'POST',
    path: '/mutes',
    scope: 'SAFETY',
    description: 'Mutes a user, which hides their posts from your timeline.',
    requiresLogin: true,
    input: { user_id: userInput, seconds },
    example: { muted: true },
    async run(context, { input, commandId }) {
      const { id } = await requireAccount(context, input.user_id);
      const { position } = await unwrap(muteUser(context, { handle: id, seconds: readSeconds(input.seconds), commandId }));
      await waitForAtLeast(context, ['network'], position);
      return { muted: true };
    },
  }),
  defineEndpoint({
    method: 'DELETE',
    path: '/mutes',
    scope: 'SAFETY',
    description: 'Unmutes a user.',
    requiresLogin: true,
    input: { user_id: userInput },
    example: { muted: false },
    async run(context, { input, commandId }) {
      const { id } = await requireAccount(context, input.user_id);
      const { position } = await unwrap(unmuteUser(context, { handle: id, commandId }));
      await waitForAtLeast(context, ['network'], position);
      return { muted: false };
    },
  }),
  defineEndpoint({
    method: 'POST',
    path: '/muted_words',
    scope: 'SAFETY',
    description: 'Mutes a word, which hides posts that contain it from your timeline.',
    requiresLogin: true,
    input: { word, seconds: { ...seconds, check: readSeconds } },
    example: { muted: true },
    async run(context, { input, commandId }) {
      const { position } = await unwrap(muteWord(context, { word: input.word, seconds: readSeconds(input.seconds), commandId }));
      await waitForAtLeast(context, ['network'], position);
      return { muted: true };
    },
  }),
  defineEndpoint({
    method: 'DELETE',
    path: '/muted_words',
    scope: 'SAFETY',
    description: 'Unmutes a word.',
    requiresLogin: true,
    input: { word },
    example: { muted: false },
    async run(context, { input, commandId }) {
      const { position } = await unwrap(unmuteWord(context, { word: input.word, commandId }));
      await waitForAtLeast(context, ['network'], position);
      return { muted: false };
    },
  }),
  defineEndpoint({
    method: 'GET',
    path: '/muted_words',
    description: 'Lists your muted words, newest first. "until" is omitted if the mute does not expire.',
    requiresLogin: true,
    example: { words: [{ word: 'spoiler', until: '2026-01-01T12:00:00.000Z' }] },
    async run(context) {
      const words = await listMutedWords(context);
      return {
        words: words.map((each) => ({ word: each.word, ...(each.until !== null && { until: new Date(each.until).toISOString() }) })),
      };
    },
  }),
];

function readSeconds(text: string | undefined): number | null {
  if (!text) return null;
  if (!/^\d{1,9}$/.test(text)) throw malformed('"seconds" must be an integer, such as 86400 for one day.');
  return Number(text);
}
