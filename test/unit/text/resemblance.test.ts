import { expect, test } from 'vitest';
import { resembles } from '../../../src/text/resemblance.ts';

const [vote, fees] = ['We vote on the new treasurer tonight at 8.', 'Three members have not paid their fees since March.'];

test.for([
  ['Teh minutes', 'The minutes'],
  ['Code 4711', 'code: 4712'],
  ['ok', 'OK!'],
  ['🎉', '🎉'],
  [vote, 'We will vote on our new treasurer tonight at 9!'],
  [vote, `${vote} ${fees} Please come.`],
  [`${vote} ${fees}`, `${fees} ${vote}`],
  ['https://example.org/minutes', 'https://example.org/minutes'],
  ['https://example.org/minutes', 'Here: https://example.org/minutes'],
  ['会議は土曜日の午後です', '会議は日曜日の午後です'],
  ['الاجتماع يوم السبت', 'الاجتماع يوم الأحد'],
] as const)('%j resembles %j', ([one, other]) => {
  expect([resembles(one, other), resembles(other, one)]).toEqual([true, true]);
});

test.for([
  [vote, fees],
  [vote, 'The new boat arrives tonight.'],
  ['Teh minutes', 'Good morning, unrelated'],
  ['Teh minutes', 'Nice sunset'],
  ['Thanks', 'Thanks to everyone who came to my birthday'],
  ['Yes', 'See you'],
  ['https://example.org/photos/minutes', 'https://example.org/photos/sunset'],
  ['@charlotte_smith agreed', '@charlotte_smith lunch?'],
  ['', ''],
] as const)('%j does not resemble %j', ([one, other]) => {
  expect([resembles(one, other), resembles(other, one)]).toEqual([false, false]);
});
