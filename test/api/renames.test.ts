import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, describe, expect, onTestFinished, test } from 'vitest';
import { networkRoutes } from '../../src/api/routes.ts';
import { createSchema } from '../../src/gateway/graphql/schema.ts';
import { createGateway } from '../../src/gateway/http/server.ts';
import type { OperationName } from '../../src/operations/control/protocol.ts';
import { joinWithApp, type AppUser } from '../support/app-users.ts';
import type { AnyData } from '../support/graphql-client.ts';
import { networkApi } from '../support/network-api.ts';
import { createTempDir } from '../support/temp-dir.ts';
import { userClient } from '../support/user-client.ts';
import { startWholeSystem } from '../support/whole-system.ts';
import { readZip } from '../support/zip.ts';

const system = await startWholeSystem({ rates: 'off' });
const [url] = system.urls;
const folder = await createTempDir('renames');
await writeFile(join(folder.path, 'index.html'), '<html lang="en"><head><title></title></head><body><div id="app"></div></body></html>');
/** Serves pages without a build of the website. */
const site = await createGateway(system.services, {
  schema: createSchema(networkApi),
  ready: async () => ({ ready: true, details: {} }),
  routes: networkRoutes(system.services, folder.path),
});
const { url: siteUrl } = await site.listen({ host: '127.0.0.1', port: 0 });
afterAll(async () => {
  await site.close();
  await system.stop();
  await folder.remove();
});

const run = (job: OperationName, args: AnyData) =>
  system.runOperation({ job, arguments: args }, { signal: new AbortController().signal, report: () => undefined });
async function joinAll<const Handles extends readonly string[]>(...handles: Handles) {
  return (await Promise.all(handles.map((handle) => joinWithApp(url, handle)))) as { [At in keyof Handles]: AppUser };
}
const [admin, amy] = await joinAll('admin', 'amy');
await run('set-operator', { handle: 'admin' });

async function change({ handle, token }: AppUser, mutation: string, input: string): Promise<void> {
  expect(await userClient(url, handle, token).act(mutation, input)).toBeUndefined();
  await system.caughtUp();
}
const rename = (user: AppUser, handle: string) => change(user, 'changeHandle', `handle: "${handle}"`);
const forget = (user: AppUser, handle: string) => change(user, 'forgetHandle', `handle: "${handle}"`);
const give = async (handle: string, user: AppUser) =>
  change(admin, 'changeHandle', `user: "${(await user.gql('{ viewer { id } }')).viewer.id}", handle: "${handle}", takeOver: true`);

/** The handles in the links to profiles. Each must also be its link's label. */
function linksIn(markup: string): string[] {
  return Array.from(markup.matchAll(/<a href="[^"]*\/@([\w.]+)"[^>]*>(?:<bdi>)?@(?:<span>)?([\w.]+)/g), ([, handle, label]) => {
    expect(label).toBe(handle);
    return handle!;
  });
}
const mentionedIn = ({ mentions }: AnyData): string[] => mentions.map(({ id }: AnyData) => id);

async function open(path: string) {
  const response = await fetch(siteUrl + path, { headers: { accept: 'text/html' }, redirect: 'manual' });
  const location = response.headers.get('location');
  const target = location && new URL(location, siteUrl + path);
  return { status: response.status, to: target && target.pathname + target.search, text: await response.text(), response };
}

describe('a mention', () => {
  test('shows the current handle of its account everywhere, and never links to a later holder', { tags: 'journey' }, async () => {
    const [ann, bea, cal] = await joinAll('ann', 'bea', 'cal');
    const { id } = await amy.say('Hi @ann and @later');
    await amy.put(`statuses/${id}`, { status: 'Hello @ann and @later' });
    await rename(ann, 'ann.smith');
    await give('ann', bea);
    await rename(cal, 'later');

    const status = await amy.get(`statuses/${id}`);
    expect(status.mentions).toMatchObject([{ id: ann.id, acct: 'ann.smith', url: `${url}/@ann.smith` }]);
    const file = join(folder.path, 'amy.zip');
    await run('export-user', { handle: 'amy', file });
    const [{ object }] = JSON.parse(readZip(file, 'outbox.json')).orderedItems;
    expect(object.tag).toEqual([{ type: 'Mention', name: '@ann.smith', href: expect.stringMatching(/\/@ann\.smith$/) }]);
    const page = /<p class="text".*?<\/p>/s.exec((await open(`/@amy/${id}`)).text)![0];
    const versions = await amy.get(`statuses/${id}/history`);
    for (const markup of [status.content, object.content, page, versions[0].content, versions[1].content])
      expect([linksIn(markup), markup.includes('@later')]).toEqual([['ann.smith'], true]);
  });

  test('of a dotted, a former or a reassigned name reaches its holder', async () => {
    const [dotted, dee, dan] = await joinAll('d.o.t', 'dee', 'dan');
    await rename(dee, 'dora');
    expect(mentionedIn(await amy.say('@d.o.t, not @example.com'))).toEqual([dotted.id]);
    expect(linksIn((await amy.say('@dee')).content)).toEqual(['dora']);
    await give('dee', dan);
    expect(mentionedIn(await amy.say('@dee @dora'))).toEqual([dan.id, dee.id]);

    await admin.gql('mutation { publishAnnouncement(input: { text: "Thanks, @dee and @d.o.t" }) { userErrors { code } } }');
    await system.caughtUp();
    const [announcement] = await amy.get('announcements');
    expect([mentionedIn(announcement), linksIn(announcement.content)]).toEqual([
      [dan.id, dotted.id],
      ['dee', 'd.o.t'],
    ]);
  });
});

describe('after two accounts have swapped their handles', async () => {
  const [eli, fay] = await joinAll('eli', 'fay');
  const secret = (text: string, more: object = {}) => amy.say(text, { visibility: 'private', ...more });
  const [both, one] = [await secret('@eli tell @fay'), await secret('A secret about the roof for @eli')];
  const scheduled = await secret('Later, @eli', { scheduled_at: new Date(Date.now() + 3_600_000).toISOString() });
  const message = await amy.say('A private word for @eli', { visibility: 'direct' });
  await eli.say('Swapped words');
  await give('fay', eli);
  await give('eli', fay);

  test('an edit of the source keeps who is meant', async () => {
    const { text } = await amy.get(`statuses/${both.id}/source`);
    expect(text).toBe('@fay tell @eli');
    expect(linksIn((await amy.put(`statuses/${both.id}`, { status: `${text}!` })).content)).toEqual(['fay', 'eli']);
    expect(mentionedIn(await amy.put(`statuses/${both.id}`, { status: 'Only @fay' }))).toEqual([eli.id]);
    expect((await amy.get(`statuses/${both.id}/source`)).text).toBe('Only @fay');
    const versions: { content: string }[] = await amy.get(`statuses/${both.id}/history`);
    expect(versions.map(({ content }) => linksIn(content))).toEqual([['fay', 'eli'], ['fay', 'eli'], ['fay']]);
    expect((await amy.get(`scheduled_statuses/${scheduled.id}`)).params.text).toBe('Later, @fay');
  });

  test.each([
    ['private', one],
    ['direct', message],
  ])('a redraft of a %s status keeps its readers, or is refused', async (visibility, { id }) => {
    expect(linksIn((await amy.get(`statuses/${id}`)).content)).toEqual(['fay']);
    const { text } = await amy.delete(`statuses/${id}`);
    expect(await amy.refusal('POST', 'statuses', { status: text.replace('@fay', '@eli'), visibility })).toMatch(/^422 .*redraft/);
    expect(mentionedIn(await amy.say(text, { visibility }))).toEqual([eli.id]);
  });

  test('ids and searches reach the same account', async () => {
    expect(await amy.post(`accounts/${eli.id}/follow`)).toMatchObject({ id: eli.id, following: true });
    expect((await amy.get('accounts/lookup?acct=eli')).id).toBe(fay.id);
    await expect.poll(async () => (await amy.get(`/api/v2/search?q=swapped&account_id=${eli.id}`)).statuses).toHaveLength(1);
    expect((await open('/users/eli')).to).toBe('/@fay');
    expect((await open('/@eli')).status).toBe(200);
  });
});

test('a direct status accepts former and dotted names, and ignores an unknown dotted word', async () => {
  const [gus, hal] = await joinAll('gus', 'h.al');
  await rename(gus, 'gustav');
  const sent = await amy.say('@gus @h.al, see @example.com', { visibility: 'direct' });
  expect([mentionedIn(sent).toSorted(), linksIn(sent.content)]).toEqual([[gus.id, hal.id].toSorted(), ['gustav', 'h.al']]);
  const reply = (text: string) => amy.say(text, { visibility: 'direct', in_reply_to_id: sent.id });
  expect(mentionedIn(await reply('@gus only'))).toEqual([gus.id]);
  expect(mentionedIn(await reply('See @example.com'))).toHaveLength(2);
  expect(await amy.refusal('POST', 'statuses', { status: '@example.com', visibility: 'direct' })).toMatch(/Mention at least one/);
});

test("a reply is refused if its app still has the name that the parent's author has lost", async () => {
  const [vic, taker] = await joinAll('vic', 'taker');
  const { id } = await vic.say('Any news?');
  await rename(vic, 'victor');
  const reply = (status: string, visibility = 'private') => amy.post('statuses', { status, visibility, in_reply_to_id: id });
  expect((await reply('@vic yes')).mentions).toMatchObject([{ username: 'victor' }]);

  await give('vic', taker);
  for (const visibility of ['private', 'direct'])
    await expect(reply('@vic a secret', visibility)).rejects.toThrow('@vic now belongs to another account');
  expect((await reply('@victor, meet @vic')).mentions).toHaveLength(2);

  // No app has filled in these names.
  for (const user of [vic, taker]) await user.post('statuses', { status: 'It is @vic', in_reply_to_id: id });
  const later = await vic.say('Anything else?');
  expect((await amy.post('statuses', { status: '@vic look', in_reply_to_id: later.id })).mentions).toMatchObject([{ username: 'vic' }]);
});

test('the source of a status keeps a name that mentions nobody', async () => {
  const [kit] = await joinAll('kit');
  await change(amy, 'createPost', 'text: "@kit from elsewhere", mentions: []');
  await rename(kit, 'kitty');
  const [{ id }] = await amy.get(`accounts/${amy.id}/statuses`);
  expect((await amy.get(`statuses/${id}/source`)).text).toBe('@kit from elsewhere');
});

describe('a former handle', async () => {
  const [ida] = await joinAll('ida');
  const [shown, hidden] = [await ida.say('Shown'), await ida.say('Hidden', { visibility: 'private' })];
  const userInfo = async () => (await ida.withScopes('profile')).get('/oauth/userinfo');
  const { sub } = await userInfo();
  await rename(ida, 'idun.b');
  const paths = ['', '?after=x', '/followers', '/following', `/${shown.id}`];
  const feedStatus = async (name: string, { token }: AppUser) =>
    (await fetch(`${url}/rest/feed/${name}`, { headers: { authorization: `Bearer ${token}` } })).status;

  test('redirects to the current pages, but not to a hidden post', async () => {
    for (const path of paths) {
      const { status, to, response } = await open(`/@ida${path}`);
      expect([status, to, response.headers.get('cache-control')]).toEqual([302, `/@idun.b${path}`, 'no-store']);
      if (!path.startsWith('?')) expect((await open(to!)).status).toBe(200);
    }
    expect((await open('/users/ida')).to).toBe('/@idun.b');
    expect(await open(`/@ida/${hidden.id}`)).toMatchObject({ status: 404, to: null });
  });

  test('works in apps and in REST', async () => {
    expect(await amy.get('accounts/lookup?acct=ida')).toMatchObject({ id: ida.id, username: 'idun.b' });
    expect(await amy.ids('accounts/search?q=idun.b')).toEqual([ida.id]);
    expect(await userInfo()).toMatchObject({ sub, preferred_username: 'idun.b' });
    expect([await feedStatus('ida', ida), await feedStatus('idun.b', ida), await feedStatus('ida', amy)]).toEqual([200, 200, 403]);
  });

  test('reveals nothing on a members-only site', async () => {
    await run('members-only', { enabled: true });
    onTestFinished(async () => void (await run('members-only', { enabled: false })));
    for (const path of [...paths.map((each) => `/@ida${each}`), '/users/ida']) {
      const { to, text } = await open(path);
      expect([path, to, text.includes('idun')]).toEqual([path, null, false]);
    }
  });

  test('leads nowhere once it is forgotten', async () => {
    await forget(ida, 'ida');
    for (const path of [...paths.map((each) => `/@ida${each}`), '/users/ida'])
      expect([path, (await open(path)).status]).toEqual([path, 404]);
    expect(await amy.refusal('GET', 'accounts/lookup?acct=ida')).toMatch(/^404/);
    expect(await feedStatus('ida', ida)).toBe(403);

    expect((await userInfo()).sub).not.toContain('ida');
    const account = await amy.get(`accounts/${ida.id}`);
    expect((await open(new URL(account.uri).pathname)).to).toBe('/@idun.b');
    const webFinger = (resource: string) => fetch(`${url}/.well-known/webfinger?resource=${resource}`);
    const described = await (await webFinger(`acct:idun.b@${new URL(url).host}`)).json();
    expect(described).toMatchObject({ aliases: [account.url, account.uri] });
    expect(JSON.stringify([account.uri, described])).not.toContain('ida');
    expect((await webFinger(`${url}/users/ida`)).status).toBe(404);
  });
});
