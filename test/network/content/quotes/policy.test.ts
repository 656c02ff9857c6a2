import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { joinWithApp, type AppUser } from '../../../support/app-users.ts';
import { userClient } from '../../../support/user-client.ts';
import { startWholeSystem, type WholeSystem } from '../../../support/whole-system.ts';

let system: WholeSystem;
let author: AppUser, follower: AppUser, stranger: AppUser;

beforeAll(async () => {
  system = await startWholeSystem({ secondGateway: true, rates: 'off' });
  const [url] = system.urls;
  [author, follower, stranger] = await Promise.all([
    joinWithApp(url, 'author'),
    joinWithApp(url, 'follower'),
    joinWithApp(url, 'stranger'),
  ]);
  await follower.post(`accounts/${author.id}/follow`);
});
afterAll(() => system.stop());

const client = ({ handle, token }: AppUser) => userClient(system.urls[1], handle, token);
const policyOf = async (id: string) => (await author.gql(`{ post(id: "${id}") { quotePolicy } }`)).post.quotePolicy;

test.each([
  ['EVERYBODY', ['public'], [true, true, true]],
  ['FOLLOWERS', ['followers'], [true, true, false]],
  ['NOBODY', [], [true, false, false]],
])('both APIs announce and enforce the policy %s', async (quotePolicy, automatic, allowed) => {
  const { id, url } = await client(author).post('Hello @stranger', { quotePolicy });
  const statusId = url.split('/').at(-1)!;
  for (const [index, user] of [author, follower, stranger].entries()) {
    const can = allowed[index];
    expect((await user.gql(`{ post(id: "${id}") { quotePolicy viewerCanQuote } }`)).post).toEqual({ quotePolicy, viewerCanQuote: can });
    expect((await user.get(`statuses/${statusId}`)).quote_approval).toEqual({
      automatic,
      manual: [],
      current_user: can ? 'automatic' : 'denied',
    });
    expect(await client(user).act('createPost', `text: "Look", quote: "${id}"`)).toBe(can ? undefined : 'quote-not-allowed');
    expect((await user.send('POST', 'statuses', { status: 'Look', quoted_status_id: statusId })).status).toBe(can ? 200 : 422);
  }
});

test('a change reaches cached pages, is not an edit, and survives one', async () => {
  const path = `statuses/${(await author.say('Hello')).id}`;
  async function expectShown(automatic: string[]): Promise<void> {
    const shown = [await follower.get(path), (await follower.get('timelines/home'))[0], (await follower.get('timelines/public'))[0]];
    for (const status of shown) expect(status.quote_approval.automatic).toEqual(automatic);
  }
  await expectShown(['public']);
  await author.put(`${path}/interaction_policy`, { quote_approval_policy: 'followers' });
  await expectShown(['followers']);
  expect(await author.put(path, { status: 'Hello', quote_approval_policy: 'nobody' })).toMatchObject({ edited_at: null });
  await author.put(path, { status: 'Edited' });
  await expectShown([]);
  expect(await author.refusal('PUT', path, { status: 'Lost', quote_approval_policy: 'friends' })).toMatch(
    /^422 .*public, followers or nobody/,
  );
});

test('only the author can change the policy, which keeps existing quotes and their retries', async () => {
  const { id } = await client(author).post('Hello');
  const quote = () => client(stranger).post('Look', { quote: id, commandId: 'once' });
  const original = await quote();
  expect(await client(stranger).act('setQuotePolicy', `id: "${id}", policy: NOBODY`)).toBe('not-the-author');
  expect(await client(author).act('setQuotePolicy', `id: "${id}", policy: NOBODY`)).toBeUndefined();
  await system.caughtUp();
  expect(await quote()).toEqual(original);
  expect((await follower.gql(`{ post(id: "${original.id}") { quote { state } } }`)).post.quote.state).toBe('SHOWN');
});

test('a followers-only post cannot be quoted, whatever an app sends', async () => {
  const { id } = await author.say('Secret', { visibility: 'private', quote_approval_policy: 'public' });
  const writer = await author.withScopes('write:statuses');
  const status = await writer.put(`statuses/${id}/interaction_policy`, { quote_approval_policy: 'public' });
  expect(status).toMatchObject({ content: '', quote_approval: { automatic: [], current_user: 'denied' } });
});

test('the default applies in every API, unless the post names a policy', async () => {
  const setDefault = (quote_policy: string) => author.patch('accounts/update_credentials', { source: { quote_policy } });
  onTestFinished(() => setDefault('public'));
  expect((await setDefault('nobody')).source.quote_policy).toBe('nobody');
  expect(await author.get('preferences')).toMatchObject({ 'posting:default:quote_policy': 'nobody' });
  expect(await policyOf((await client(author).post('Default')).id)).toBe('NOBODY');
  expect(await policyOf((await client(author).post('Open', { quotePolicy: 'EVERYBODY' })).id)).toBe('EVERYBODY');

  for (const quote_approval_policy of ['public', 'followers', undefined]) {
    const scheduled_at = new Date(Date.now() + 3_600_000).toISOString();
    const path = `scheduled_statuses/${(await author.say('Later', { scheduled_at, quote_approval_policy })).id}`;
    await author.put(path, { scheduled_at });
    expect((await author.get(path)).params.quote_approval_policy).toBe(quote_approval_policy ?? 'nobody');
  }
});
