import { expect, test } from 'vitest';
import { shortenLocalMentions } from '../../../src/text/local-mentions.ts';

const publicUrl = 'https://birds.example:8443/social';

test.each([
  ['hi @Bob@BIRDS.example.', 'hi @Bob.'],
  ['(@bob@birds.example:8443), @ada@birds.example: hi', '(@bob), @ada: hi'],
  ['@bob@birds.exampleさん', '@bobさん'],
])('%s becomes %s', (typed, stored) => expect(shortenLocalMentions(typed, publicUrl)).toBe(stored));

test.each([
  'bob@birds.example',
  'a@bob@birds.example',
  '@bob@other.example',
  '@bob@birds.example.org',
  '@bob@birds.example-two.org',
  '@bob@birds.example:9000',
  '@bob@birds.example@other.example',
  'https://other.example/@bob@birds.example',
  'https://other.example/?q=@bob@birds.example',
])('%s stays as it is', (typed) => expect(shortenLocalMentions(typed, publicUrl)).toBe(typed));

test('an international host matches in both spellings', () => {
  expect(shortenLocalMentions('@a@vögel.example @b@xn--vgel-5qa.example', 'https://vögel.example')).toBe('@a @b');
});
