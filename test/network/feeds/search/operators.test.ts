import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { joinWithApp, type AppUser } from '../../../support/app-users.ts';
import { importerFor } from '../../../support/imported-history.ts';
import { formOf, sample } from '../../../support/images.ts';
import { startWholeSystem, type WholeSystem } from '../../../support/whole-system.ts';

let system: WholeSystem;
let url: string;
let amy: AppUser, bea: AppUser;

beforeAll(async () => {
  system = await startWholeSystem();
  [url] = system.urls;
  [amy, bea] = await Promise.all([joinWithApp(url, 'amy'), joinWithApp(url, 'bea')]);
  await bea.post(`accounts/${amy.id}/follow`);
});
afterAll(() => system.stop());

async function find(query: string, user = amy): Promise<string> {
  const { statuses } = await user.get(`/api/v2/search?type=statuses&q=${encodeURIComponent(query)}`);
  return statuses.map(({ content }: { content: string }) => /<p>(\w+)/.exec(content)![1]).join(' ');
}

describe('search operators', () => {
  beforeAll(async () => {
    const plain = await amy.say('plain owl', { language: 'tl' });
    await amy.say('picture owl', { media_ids: [(await amy.post('media', formOf(sample('location.jpg')))).id], sensitive: true });
    const reply = await bea.say('draft', { in_reply_to_id: plain.id });
    await bea.put(`statuses/${reply.id}`, { status: 'reply owl https://example.org' });
    await amy.say('quote owl', { quoted_status_id: plain.id });
    await amy.say('private owl', { visibility: 'private', in_reply_to_id: plain.id });
    await bea.post(`statuses/${plain.id}/bookmark`);
  });

  it.each([
    ['has:media', 'picture'],
    ['owl has:image is:sensitive', 'picture'],
    ['is:reply', 'reply'],
    ['has:link', 'reply'],
    ['has:quote', 'quote'],
    ['owl -is:reply -has:media', 'quote plain'],
    ['owl -from:amy in:all', 'reply'],
    ['language:tl', 'plain'],
    ['owl in:library', 'reply plain'],
    ['in:library', 'reply plain'],
    ['owl -in:library', 'quote picture'],
    ['owl -before:2020-02-03 -during:2020-02-03 -has:media', 'quote reply plain'],
    ['owl -after:2020-02-03', ''],
    ['from:me after:2020-02-03 before:9999-01-01', 'reply'],
    ['owl before:2020-02-03', ''],
    ['owl after:2020-', ''],
    ['owl has:"\\{', ''],
  ])('%s finds %j', async (query, expected) => {
    expect(await find(query, bea)).toBe(expected);
  });

  it('find imported history by the day it was written', async () => {
    const { post } = importerFor(system, 'amy');
    await post('old', '2019-12-31T23:59:59Z');
    await post('new', '2020-01-01T00:00:01Z');
    expect(await find('before:2020-01-01')).toBe('old');
    expect(await find('during:2020-01-01 in:library')).toBe('new');
    expect(await find('before:2021-01-01 -during:2020-01-01')).toBe('old');
    expect(await find('before:2021-01-01 -in:library', bea)).toBe('new old');
    expect(await find('after:2019-12-31 before:2021-03-04')).toBe('new');
    expect(await find('after:2019-10-17 before:2020-01-02')).toBe('new old');
  });
});

it('finds the current options of a poll, also after a replay', async () => {
  const poll = (first: string) => ({ options: [first, 'heron'], expires_in: 600 });
  const { id } = await amy.say('which', { poll: poll('egret') });
  expect(await find('which egret has:poll')).toBe('which');
  await amy.put(`statuses/${id}`, { status: 'what', poll: poll('stork') });
  await amy.put(`statuses/${id}`, { status: 'choose', poll: poll('stork') });
  const results = () => Promise.all(['egret', 'what', 'choose stork'].map((query) => find(query)));
  expect(await results()).toEqual(['', '', 'choose']);
  await system.runOperation({ job: 'replay', arguments: {} }, { signal: new AbortController().signal, report: () => undefined });
  expect(await results()).toEqual(['', '', 'choose']);
});
