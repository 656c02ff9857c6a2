import { beforeAll, expect, test } from 'vitest';
import { useModeratedSite } from '../../../support/moderated-site.ts';
import { textsOf } from '../../content/channels/club-site.ts';

const { site } = useModeratedSite();

const posts = [
  'apple pie',
  'apple pies',
  'apple juice',
  'apple pier #harbor',
  'Good evening',
  'even so',
  'shoes for running',
  'my running shoes',
  'running, shoestrings and shoes',
  'two cats sleep',
  'one cat',
  '#Cat nap',
  "Don't stop",
  'an e-mail',
  'mail from e',
  '東京都の天気',
  '京都と東京の天気',
];

beforeAll(async () => {
  for (const text of posts) await site.root.post(text);
  await site.root.post('hidden apple', { contentWarning: 'pie' });
  await site.system.caughtUp();
});

test.for([
  ['apple -pie', ['apple juice', 'apple pier #harbor']],
  ['apple −pie -#harbor', ['apple juice']],
  ['apple -"pie"', ['apple pies', 'apple juice', 'apple pier #harbor']],
  ['apple - juice', ['apple juice']],
  ['-pie', []],
  ['e-mail', ['an e-mail', 'mail from e']],
  ['mail -e-mail', ['mail from e']],
  ['"evening"', ['Good evening']],
  ['„even“', ['even so']],
  ['“running shoes”', ['my running shoes']],
  ['shoes -"running shoes"', ['shoes for running', 'running, shoestrings and shoes']],
  ['"pie hidden"', []],
  ['"dont stop"', ["Don't stop"]],
  ['"apple jui', []],
  ['"apple juic', ['apple juice']],
  ['#cat', ['#Cat nap']],
  ['"#cat"', ['#Cat nap']],
  ['cat -#cat', ['two cats sleep', 'one cat']],
  ['"東京都"', ['東京都の天気']],
  ['天気 -東京都', ['京都と東京の天気']],
] as const)('%s finds %j', async ([text, expected]) => {
  const { search } = await site.root.ask(
    'query ($text: String!) { search(text: $text, type: POSTS, broad: true) { edges { node { ... on Post { text } } } } }',
    { text },
  );
  expect(textsOf(search).toReversed()).toEqual(expected);
});
