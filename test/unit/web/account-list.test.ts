import { expect, test } from 'vitest';
import { guessKind, readAccountList } from '../../../web/site/reporting/import/account-list.ts';

const ada = { address: 'ada@example.org', hideReposts: false, notify: false };

test.each([
  [
    'Account address,Show boosts,Notify on new posts,Languages\nada@example.org,false,true,"en, de"\n',
    [{ ...ada, hideReposts: true, notify: true }],
  ],
  ['\uFEFF"Account address";"Show boosts"\r\n"Ada@example.org";FALSE\r\n', [{ ...ada, hideReposts: true }]],
  ['Account address,Hide notifications\nada@example.org,false', [ada]],
  ['ada@example.org,withReplies=false\n\nbroken', [ada, { ...ada, address: 'broken' }]],
  ['Friends,ada@example.org', []],
  ['https://example.org/@ada/1', []],
  ['', []],
])('reads the account list %j', (text, accounts) => expect(readAccountList(text)).toEqual(accounts));

test('guesses the kind of a list only from a familiar name', () => {
  const names = ['following_accounts (1).csv', 'blocked_accounts.csv', 'mute-2025-01-01.csv', 'followers.csv'];
  expect(names.map(guessKind)).toEqual(['FOLLOWS', 'BLOCKS', 'MUTES', undefined]);
});
