import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { Draft, Extension } from '../../../bin/extension.d.ts';
import { appAt } from '../../support/mastodon-app.ts';
import { tempDir } from '../../support/temp-dir.ts';
import { ensureUser, gqlAs } from '../../support/server-api.ts';
import { useProbeSystem } from './probe-system.ts';
import { probe } from './probe.ts';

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
    text: "One", contentWarning: "Sport", data: { km: 5 }, inReplyTo: "${parent.id}", poll: { options: ["A", "B"], seconds: 600 }
  })`);
  await send(`editPost(input: { id: "${id}", text: "Two" })`);
  const same = { userId: user.id, contentWarning: 'Sport', data: { km: 5 }, inReplyTo: parent.id, pollOptions: ['A', 'B'], altTexts: [] };
  expect(drafts).toEqual([
    { ...same, id: null, text: 'One' },
    { ...same, id, text: 'Two' },
  ]);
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
