import { RestError, RestPage } from '../endpoint.ts';
import type { Call, Endpoint, GraphqlData, Input } from '../endpoint.ts';
import { findAccount } from '../users.ts';

const user: Input = { description: 'The id or the handle of a user.', required: true, example: 'ada' };
const word: Input = { description: 'A word, phrase, hashtag or emoji.', required: true, example: 'spoiler' };
const seconds: Input = { description: 'For how long, from "60" on. Without it: for good.', example: '86400' };

export const peaceEndpoints: readonly Endpoint[] = [
  change('POST', '/mutes', 'Takes somebody out of your timeline.', { user_id: user, seconds }, ['mute', 'MuteInput']),
  change('DELETE', '/mutes', 'Ends that.', { user_id: user }, ['unmute', 'MuteInput']),
  change('POST', '/muted_words', 'Takes posts with a word out of your timeline.', { word, seconds }, ['muteWord', 'MuteWordInput']),
  change('DELETE', '/muted_words', 'Ends that.', { word }, ['unmuteWord', 'UnmuteWordInput']),
  {
    method: 'GET',
    path: '/muted_words',
    description: 'Your muted words, the latest first. Those for good have no "until".',
    signedIn: true,
    example: { words: [{ word: 'spoiler', until: '2026-01-01T12:00:00.000Z' }] },
    async run({ graphql }) {
      const { mutedWords } = await graphql('{ mutedWords { word until } }', {});
      return { words: (mutedWords as GraphqlData[]).map((each) => ({ word: each['word'], until: each['until'] ?? undefined })) };
    },
  },
  {
    method: 'GET',
    path: '/suggestions',
    description: 'Whom you might follow: one page.',
    signedIn: true,
    isList: true,
    example: { user_id: '5f0c2d4e-…', name: 'ada', reason: 'FRIENDS' },
    async run({ graphql, page: { first } }) {
      const { suggestions } = await graphql('query ($first: Int) { suggestions(first: $first) { reason user { id handle } } }', { first });
      const entries = (suggestions as GraphqlData[]).map(({ reason, user: { id, handle } }) => ({ user_id: id, name: handle, reason }));
      return new RestPage(entries, undefined);
    },
  },
];

function change(
  method: 'POST' | 'DELETE',
  path: string,
  description: string,
  input: Record<string, Input>,
  [mutation, type]: [string, string],
): Endpoint {
  const example = { muted: method === 'POST' };
  const document = `mutation ($input: ${type}!) { done: ${mutation}(input: $input) { position userErrors { code message } } }`;
  async function run(call: Call) {
    const { user_id: other, word: typed } = call.input;
    const what = other === undefined ? { word: typed } : { handle: (await findAccount(call, other))['handle'] };
    const { done } = await call.graphql(document, { input: { ...what, ...termOf(call), commandId: call.commandId } });
    // The next request shall see it.
    await call.graphql('query ($position: Position) { viewer(atLeast: $position) { id } }', { position: done.position });
    return example;
  }
  return { method, path, description, signedIn: true, input, example, run };
}

function termOf({ input: { seconds: typed } }: Call): { seconds?: number } {
  if (!typed) return {};
  if (!/^\d{1,9}$/.test(typed)) throw new RestError(400, 'BAD_USER_INPUT', '"seconds" is a whole number, such as 86400 for a day.');
  return { seconds: Number(typed) };
}
