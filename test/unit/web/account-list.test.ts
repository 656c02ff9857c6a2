import { expect, test } from 'vitest';
import { guessListKind } from '../../../src/text/account-list.ts';
import { readListFile, toAccountInputs } from '../../../web/site/integration/import/account-list.ts';

const ada = { address: 'ada@example.org', hideReposts: false, notify: false };

test.each([
  [
    'Account address,Show boosts,Notify on new posts,Languages\nada@example.org,false,true,"en, de"\n',
    [{ ...ada, hideReposts: true, notify: true }],
  ],
  ['\uFEFF"Account address";"Show boosts"\r\n"Ada@example.org";FALSE\r\n', [{ ...ada, hideReposts: true }]],
  ['Account address,Hide notifications\nada@example.org,false', [ada]],
  ['ada@example.org,withReplies=false\n\nbroken', [ada, { ...ada, address: 'broken' }]],
  ['sep=,\nAccount address,Show boosts\nada@example.org,false', [{ ...ada, hideReposts: true }]],
  ['My follows;\n\nNotify on new posts;account_address\nWAHR;ada@example.org', [{ ...ada, notify: true }]],
  ['Account address,deleted_at\nada@example.org,\nben@example.org,2020-01-01', [ada]],
  ['Friends,ada@example.org', []],
  ['https://example.org/@ada/1', []],
  ['', []],
])('reads the account list %j', async (text, accounts) => {
  for (const bytes of [Buffer.from(text), Buffer.from(`\uFEFF${text}`, 'utf16le')])
    expect(toAccountInputs((await readListFile(new Blob([bytes])))!)).toEqual(accounts);
});

test('guesses the kind of a list only from a familiar name', () => {
  const names = ['following_accounts (1).csv', 'blocked_accounts.csv', 'mute-2025-01-01.csv', 'followers.csv'];
  expect(names.map(guessListKind)).toEqual(['FOLLOWS', 'BLOCKS', 'MUTES', undefined]);
});
