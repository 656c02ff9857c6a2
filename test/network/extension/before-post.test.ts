import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { Draft, Extension } from '../../../bin/extension.d.ts';
import { appAt } from '../../support/mastodon-app.ts';
import { tempDir } from '../../support/temp-dir.ts';
import { createUserToken, ensureUser, gqlAs } from '../../support/server-api.ts';
import { useProbeSystem } from './probe-system.ts';
import { probe } from './probe.ts';
import { Publisher } from '../../../src/network/content/scheduled-posts/publisher.ts';
import { download, formOf, sample, upload } from '../../support/images.ts';

const { site, logged, url, query, respond, mutate, job } = useProbeSystem();

const message = 'No advertising, please.';
const asAda = (call: string) => mutate(call, site.ada.token, 'post { id } userErrors { message messageId }');

test('rejects posts and edits on every API with the message of the rule', async () => {
  const app = appAt(url(), site.ada.token);
  const [post, status] = [await site.ada.post('Hello'), await app.post('statuses', { status: 'Hello' })];
  const before = await site.system.node.log.tail();
  probe.beforePost = () => message;

  for (const call of ['createPost(input: { text: "Buy" })', `editPost(input: { id: "${post.id}", text: "Buy" })`])
    expect((await asAda(call)).userErrors).toEqual([{ code: 'post-rejected', message, messageId: null }]);
  for (const [method, path] of [
    ['POST', 'statuses'],
    ['PUT', `statuses/${status.id}`],
  ] as const)
    expect(await app.send(method, path, { status: 'Buy' })).toMatchObject({
      status: 422,
      body: { error: expect.stringContaining(message) },
    });
  const headers = { authorization: `Bearer ${site.ada.token}`, 'content-type': 'application/json' };
  const rest = await fetch(`${url()}/rest/tweet/ada`, { method: 'POST', headers, body: '{"tweet":"Buy"}' });
  expect(await rest.text()).toContain(message);
  expect(await site.system.node.log.tail()).toEqual(before);
});

test('passes the whole post to the rule, including what an edit leaves unchanged', async () => {
  const parent = await site.bob.post('Hello');
  const drafts: Draft[] = [];
  probe.beforePost = (draft) => void drafts.push(draft);
  const { user } = await ensureUser(url(), '7');
  const send = async (call: string) => (await gqlAs(url(), '7', `mutation { it: ${call} { post { id } } }`)).data.it.post.id;
  const id = await send(`createPost(input: {
    text: "One", contentWarning: "Sport", data: { km: 5 }, inReplyTo: "${parent.id}", visibility: UNLISTED, poll: { options: ["A", "B"], seconds: 600 }
  })`);
  await send(`editPost(input: { id: "${id}", text: "Two" })`);
  const same = {
    userId: user.id,
    contentWarning: 'Sport',
    data: { km: 5 },
    inReplyTo: parent.id,
    pollOptions: ['A', 'B'],
    altTexts: [],
    media: [],
    visibility: 'UNLISTED',
    quotedPostId: null,
    channelId: null,
    topics: [],
  };
  expect(drafts).toEqual([
    { ...same, id: null, text: 'One' },
    { ...same, id, text: 'Two' },
  ]);
});

test('tells the rule the default visibility, the quoted post and the external id', async () => {
  const quoted = await site.bob.post('Hello');
  await ensureUser(url(), 'auth0|8');
  await gqlAs(url(), 'auth0|8', 'mutation { lockAccount { position } }');
  await site.system.caughtUp();
  const seen: unknown[] = [];
  probe.beforePost = async ({ userId, visibility, quotedPostId }, { externalId }) =>
    void seen.push([visibility, quotedPostId, await externalId(userId)]);
  const { token } = await createUserToken(url(), 'auth0|8');
  const { post } = await mutate(`createPost(input: { text: "One", quote: "${quoted.id}" })`, token, 'post { id }');
  await mutate(`editPost(input: { id: "${post.id}", text: "Two" })`, token);
  await asAda('createPost(input: { text: "Three" })');
  const expected = ['FOLLOWERS', quoted.id, 'auth0|8'];
  expect(seen).toEqual([expected, expected, ['PUBLIC', null, null]]);
});

test("a scheduled post keeps its credential, and its failure keeps the rule's message", async () => {
  await ensureUser(url(), '9');
  const due = Date.now() + 3_600_000;
  const schedule = (text: string) => `schedulePost(input: { text: "${text}" }, scheduledAt: "${new Date(due).toISOString()}")`;
  await gqlAs(url(), '9', `mutation { ${schedule('From the server')} { position } }`);
  await mutate(schedule('From a token'), (await createUserToken(url(), '9')).token);
  probe.beforePost = (_, { hasServerKey }) => (hasServerKey ? undefined : message);
  await site.system.caughtUp();
  await new Publisher(site.system.services).publishDue(due);
  expect((await gqlAs(url(), '9', '{ scheduledPosts { text failure { code message } } }')).data.scheduledPosts).toEqual([
    { text: 'From a token', failure: { code: 'post-rejected', message } },
  ]);
});

test('lets the rule read the images of new, edited and scheduled posts before they are public', async () => {
  const image = await upload(url(), site.ada.token!, formOf(sample('location.jpg'), { description: 'A map' }));
  const [media, address] = [`media: [{ id: "${image.id}" }]`, `${url()}/media/${image.id}/original`];
  const seen: object[] = [];
  probe.beforePost = async (draft) => {
    for (const { read, ...fields } of draft.media) seen.push({ ...fields, ...(await read()), status: (await download(address)).status });
    return draft.text === 'Buy' ? message : undefined;
  };
  const due = Date.now() + 3_600_000;
  expect((await asAda(`createPost(input: { text: "Buy", ${media} })`)).post).toBeNull();
  await mutate(`schedulePost(input: { text: "Later", ${media} }, scheduledAt: "${new Date(due).toISOString()}")`, site.ada.token);
  await site.system.caughtUp();
  await new Publisher(site.system.services).publishDue(due);
  await site.system.caughtUp();
  const { id } = await site.ada.post('Plain');
  for (const change of [`text: "Added", ${media}`, 'text: "Kept"']) await asAda(`editPost(input: { id: "${id}", ${change} })`);

  const served = await fetch(address);
  const file = { contentType: served.headers.get('content-type'), bytes: Buffer.from(await served.arrayBuffer()) };
  expect(seen).toMatchObject(
    [404, 404, 404, 200, 200].map((status) => ({ id: image.id, type: 'IMAGE', altText: 'A map', ...file, status })),
  );

  await site.system.services.images.requireStorage().store.delete(`${image.id}.original`);
  const { errors } = await respond(`mutation { editPost(input: { id: "${id}", text: "Unchecked" }) { position } }`, site.ada.token);
  expect(errors).toMatchObject([{ extensions: { code: 'OVERLOADED' } }]);
});

test('does not apply the rule to direct messages or imports', async () => {
  probe.beforePost = () => message;
  await site.bob.act('follow', 'handle: "ada"');
  await appAt(url(), site.ada.token).post('statuses', { status: '@bob Buy', visibility: 'direct' });
  const posts = join(await tempDir(), 'posts.csv');
  await writeFile(posts, 'author,text\nimported,Buy\n');
  await job('import', { posts });
  await site.system.caughtUp();
  expect(await query('{ user(handle: "imported") { postCount } }')).toEqual({ user: { postCount: 1 } });
});

test('gives the rows of imported posts their original date', async () => {
  const posts = join(await tempDir(), 'statuses.json');
  const createdAt = '2018-01-02T03:04:05.000Z';
  // Statuses by several authors are not imported as history, so only their ids have the date.
  const statuses = ['maria', 'bo'].map((username) => ({
    id: username,
    created_at: createdAt,
    content: 'Old',
    visibility: 'public',
    account: { username },
  }));
  await writeFile(posts, JSON.stringify(statuses));
  await job('import', { posts });
  probe.resolve = async (_, __, { sql }) => (await sql('select min(created_at) from lengths'))[0].min;
  await expect.poll(() => query('{ extDateTime }')).toEqual({ extDateTime: createdAt });
});

test('accepts the retry of an accepted post after the rule has changed or broken', async () => {
  const call = 'createPost(input: { text: "Buy", commandId: "once" })';
  const accepted = await asAda(call);
  for (const rule of [() => message, () => Promise.reject(new Error('broken'))]) {
    probe.beforePost = rule;
    expect(await asAda(call)).toEqual({ ...accepted, outcome: 'ok' });
  }
});

test('treats context.error as a rejection', async () => {
  probe.beforePost = (_, { error }) => Promise.reject(error(message));
  expect((await asAda('createPost(input: { text: "Buy" })')).userErrors).toMatchObject([{ code: 'post-rejected', message }]);
});

test.for<[string, Extension['beforePost']]>([
  ['out of order', () => Promise.reject(new Error('out of order'))],
  ['it returned a boolean', () => false as never],
  ['it returned an empty string', () => ''],
])('refuses a post with a retryable error if the rule fails: %s', async ([cause, rule]) => {
  const call = `createPost(input: { text: "Hello", commandId: "${cause}" })`;
  probe.beforePost = rule;
  const [error] = (await respond(`mutation { ${call} { position } }`, site.ada.token)).errors;
  expect(error?.extensions).toMatchObject({ code: 'OVERLOADED', messageId: 'error.postCheckFailed' });
  expect(logged).toMatchObject([
    { source: 'beforePost', errorId: error!.extensions!['errorId'], error: { stack: expect.stringContaining(cause) } },
  ]);
  probe.beforePost = undefined;
  expect((await asAda(call)).outcome).toBe('ok');
});
