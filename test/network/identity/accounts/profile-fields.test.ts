import { createRestAPIClient } from 'masto';
import { expect, test } from 'vitest';
import { encodeEvent, generationOf } from '../../../../src/events/codec.ts';
import { eventTypes } from '../../../../src/network/events.ts';
import { quietOperation, useModeratedSite, type Member } from '../../../support/moderated-site.ts';
import { serverKey } from '../../../support/server-api.ts';
import { readAll } from '../../../support/whole-log.ts';

const { site, join, caseOf, decide } = useModeratedSite({ serverKeys: serverKey });
const fields = [
  { name: 'a', value: '1' },
  { name: 'b', value: '2' },
];
const profileOf = async (user: Member) => (await user.ask('{ viewer { bio bot fields { name value } } }')).viewer;
const setField = (user: Member, value: string, more = '') =>
  user.act('updateProfile', `fields: [{ name: "a", value: "${value}" }] ${more}`);

test('the stored form needs an upgraded cluster', () => {
  const event = { type: 'ProfileChanged', fields, bot: true } as const;
  expect(encodeEvent(event, eventTypes)).toEqual(['ProfileChanged', 3, null, null, {}, { fields, bot: true }]);
  expect(generationOf(event, eventTypes)).toBe(5);
});

test.for([
  [{ fields_attributes: fields }, fields],
  [{ fields_attributes: { 420: fields[0], 1312: fields[1] } }, fields],
  ['F[0][name]=a&F[0][value]=1&F[1][name]=&F[1][value]=&F[2][name]=b&F[2][value]=2', fields],
  ['F[][name]=a&F[][value]=1&F[][name]=b&F[][value]=2', fields],
  [{ fields_attributes: [] }, []],
  [{ fields_attributes: {} }, []],
  ['F[0][name]=&F[0][value]=', []],
  ['F[]=', []],
  [{ note: 'Hi', fields_attributes: null }, [{ name: 'a', value: 'old' }]],
] as const)('an app can send %j', async ([sent, expected]) => {
  const ada = await join();
  await setField(ada, 'old');
  const isForm = typeof sent === 'string';
  const response = await fetch(`${site.system.urls[0]}/api/v1/accounts/update_credentials`, {
    method: 'PATCH',
    headers: { authorization: `Bearer ${ada.token}`, 'content-type': isForm ? 'application/x-www-form-urlencoded' : 'application/json' },
    body: isForm ? sent.replaceAll('F', 'fields_attributes') : JSON.stringify(sent),
  });
  expect(await response.json()).toMatchObject({ fields: expected, source: { fields: expected } });
});

test('masto.js sets fields, which reach cached timelines, pages and the event feed as text', async () => {
  const [[url], ada] = [site.system.urls, await join()];
  await ada.post('Hello');
  await ada.app.get('timelines/home');
  const field = { name: '<i>', value: '<script> https://example.org' };
  const account = await createRestAPIClient({ url, accessToken: ada.token }).v1.accounts.updateCredentials({
    bot: true,
    fieldsAttributes: [field],
  });
  expect(account.source.fields).toMatchObject([field]);
  const value = expect.stringMatching(/^&[#\w]+;script&[#\w]+; <a href="https:\/\/example.org.*<\/a>$/);
  expect(await ada.app.get('timelines/home')).toMatchObject([
    { account: { bot: true, fields: [{ name: '<i>', value, verified_at: null }] } },
  ]);
  expect(await (await fetch(`${url}/@${ada.handle}`)).text()).toMatch(/<dd dir="auto">&[#\w]+;script/);
  const feed = await fetch(`${url}/events?types=user.updated`, { headers: { authorization: `Bearer ${serverKey}` } });
  expect(await feed.text()).toContain(JSON.stringify({ fields: [field], bot: true }));
});

test('invalid fields change nothing, and a command id covers the fields', async () => {
  const ada = await join();
  expect(await setField(ada, ' two\\nlines ', 'commandId: "once"')).toBe('ok');
  expect(await setField(ada, 'other', 'commandId: "once"')).toBe('command-id-reused');
  for (const invalid of ['{ name: "a", value: "" }'.repeat(5), '{ name: " ", value: "1" }', `{ name: "a", value: "${'x'.repeat(256)}" }`])
    expect(await ada.act('updateProfile', `bio: "new" fields: [${invalid}]`)).toBe('BAD_USER_INPUT');
  expect(await profileOf(ada)).toEqual({ bio: '', bot: false, fields: [{ name: 'a', value: 'two lines' }] });
});

test('a report keeps its fields through an erasure, and a moderator can clear the current ones', async () => {
  const [ada, ben] = [await join(), await join()];
  await setField(ben, 'earliest value');
  await setField(ben, 'reported');
  await ada.act('report', `handle: "${ben.handle}" reason: "spam"`);
  await setField(ben, 'later', `bio: "spam" bot: true avatar: "${(await ben.upload('avatar')).id}"`);
  await site.system.runOperation({ job: 'erase', arguments: { graceMs: 0 } }, quietOperation);
  expect(JSON.stringify(await readAll(site.system.node.log))).not.toContain('earliest value');
  expect(await caseOf(site.mod, ben, 'profiles { fields { value } }')).toEqual({ profiles: [{ fields: [{ value: 'reported' }] }] });
  expect(await decide(site.mod, ben, 'CLEAR_PROFILE')).toBe('ok');
  expect(await profileOf(ben)).toEqual({ bio: '', bot: true, fields: [] });
});
