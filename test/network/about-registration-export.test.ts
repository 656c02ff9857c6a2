import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import type { OperationName } from '../../src/operations/control/protocol.ts';
import { limits } from '../../src/config/limits.ts';
import { batchSize } from '../../src/network/model/export/batches.ts';
import { gql, gqlResponse, register } from '../support/graphql-client.ts';
import { tokenOf } from '../support/lived-in/log-in.ts';
import { download, postImages, upload } from '../support/images.ts';
import { startSmtpServer, type SmtpServer } from '../support/smtp-server.ts';
import { createTempDir, type TempDir } from '../support/temp-dir.ts';
import { eventually } from '../support/wait-for.ts';
import { startWholeSystem, type WholeSystem } from '../support/whole-system.ts';
import { extractZip } from '../support/zip.ts';
import { commandLineIssuer } from '../../src/network/identity/accounts/issuers.ts';
import { createInvitation } from '../../src/network/identity/registration/invitations/store.ts';
import { packEventPosition } from '../../src/events/position.ts';
import { aboutSetting } from '../../src/network/instance/about/settings.ts';

const password = 'correct horse battery';
const hostile = `"><script>alert(1)</script> $& &amp;`;
let system: WholeSystem;
let smtp: SmtpServer;
let folder: TempDir;
let [url, otherUrl, ada, ben] = ['', '', '', ''];

beforeAll(async () => {
  [smtp, folder] = await Promise.all([startSmtpServer(), createTempDir('your-site')]);
  system = await startWholeSystem({ secondGateway: true, livedIn: true, operators: 'ada,boss', ...smtp.settings });
  [url, otherUrl] = system.urls;
  await system.caughtUp();
  [ada, ben] = await Promise.all([tokenOf(url, 'ada'), tokenOf(url, 'ben')]);
});
afterAll(async () => {
  await system?.stop();
  await smtp?.stop();
  await folder?.remove();
});

/** Returns the code of the GraphQL error or user error, or "ok". */
async function outcome(call: string, token?: string, at = url): Promise<string> {
  const { data, errors } = await gqlResponse(at, `mutation { result: ${call} { userErrors { code } } }`, {}, token);
  return errors[0]?.extensions?.code ?? data.result.userErrors[0]?.code ?? 'ok';
}
const inputOf = (fields: object) =>
  `input: { ${Object.entries(fields)
    .map(([name, value]) => `${name}: ${JSON.stringify(value)}`)
    .join(' ')} }`;
const signUp = (handle: string, more = {}, at = url) => outcome(`register(${inputOf({ handle, password, ...more })})`, undefined, at);
const logIn = (handle: string, more = {}) => outcome(`login(${inputOf({ handle, password, ...more })})`);
const sql = (text: string) => system.node.readSide!.database.query({ text });
const run = (job: OperationName, given: Record<string, unknown>) =>
  system.runOperation({ job, arguments: given }, { signal: new AbortController().signal, report: () => undefined });

describe('the site description', () => {
  const texts = {
    name: 'Reeds',
    description: hostile,
    rules: ['Be kind', ' ', 'No ads'],
    contact: '',
    privacy: 'a\r\nb',
    language: 'de',
    version: 0,
  };
  const save = (more: object, token = ada, at = url) => outcome(`describeSite(${inputOf({ ...texts, ...more })})`, token, at);
  const read = async (at: string) => (await gql(at, '{ about { name description rules privacy version } }')).about;

  test('cannot be changed by a non-operator or with invalid text', async () => {
    expect(await save({}, ben)).toBe('FORBIDDEN');
    const invalid = [
      { name: '\u200B' },
      { name: 'a\r\nBcc: b' },
      { name: 'x'.repeat(61) },
      { contact: '\u202Ea' },
      { privacy: '\0' },
      { language: 'constructor' },
      { rules: [...'x'.repeat(31)] },
    ];
    for (const more of invalid) expect(await save(more), JSON.stringify(more)).toBe('BAD_USER_INPUT');
    expect(await read(otherUrl)).toMatchObject({ name: 'Starling', rules: [], version: 0 });
  });

  test('reaches other gateways, is idempotent, and rejects a conflicting update', { tags: 'journey' }, async () => {
    expect([await save({}), await save({})]).toEqual(['ok', 'ok']);
    await eventually(async () => (await read(otherUrl)).version === 1, 'the other gateway has the new version');
    expect(await read(otherUrl)).toEqual({
      name: 'Reeds',
      description: hostile,
      rules: ['Be kind', 'No ads'],
      privacy: 'a\nb',
      version: 1,
    });
    const both = await Promise.all(system.urls.map((at) => save({ version: 1, contact: at }, ada, at)));
    expect(both.toSorted()).toEqual(['ok', 'site-changed']);
  });

  test('is not appended to a log that has lost commits', async () => {
    await system.caughtUp();
    const { database } = system.services;
    const text = `update starling.checkpoints set place = place + $1 where projection like 'statistics%'`;
    const move = (by: number) => database.query({ text, values: [by] });
    await move(packEventPosition(1_000, 0));
    onTestFinished(async () => void (await move(-packEventPosition(1_000, 0))));
    expect(await save({ version: 2, name: 'Lost' })).toBe('OVERLOADED');
    expect((await aboutSetting.read(system.node.log)).revision).toBe(2);
  });
});

async function setRegistrationMode(mode: string): Promise<void> {
  expect(await outcome(`setJoining(way: ${mode})`, ada)).toBe('ok');
  onTestFinished(async () => void (await run('registration', { open: true })));
  expect(await gql(otherUrl, '{ about { joining } }')).toEqual({ about: { joining: mode } });
}
const invite = async (uses: number) => ({ invitation: ((await run('create-invitation', { uses })) as { url: string }).url });
const pendingApplications = async () => (await gql(url, '{ applications { id handle reason refusedAt } }', {}, ada)).applications;

describe('registration', () => {
  test('can only be managed by staff, and validates invitation options', async () => {
    for (const call of [
      'setJoining(way: CLOSED)',
      'createInvitation(input: {})',
      'endInvitation(code: "a")',
      'approveApplication(id: "a")',
      'refuseApplication(id: "a")',
    ])
      expect(await outcome(call, ben), call).toBe('FORBIDDEN');
    for (const query of ['{ invitations { code } }', '{ applications { id } }'])
      expect((await gqlResponse(url, query, {}, ben)).errors[0]?.extensions?.code).toBe('FORBIDDEN');
    for (const input of ['uses: 0', 'days: 366'])
      expect(await outcome(`createInvitation(input: { ${input} })`, ada)).toBe('BAD_USER_INPUT');
  });

  test('accepts 30 of 50 concurrent sign-ups with a 30-use invitation, even from a rate-limited IP address', async () => {
    await signUp('early');
    await sql(`update starling.log_in_attempts set count = ${limits.registrationsPerAddressMax}`);
    expect(await signUp('late')).toBe('RATE_LIMITED');
    await setRegistrationMode('INVITED');
    const link = await invite(30);
    const all = await Promise.all(Array.from({ length: 50 }, (_, number) => signUp(`pupil${number}`, link, system.urls[number % 2])));
    await run('unlock', {});
    expect(all.toSorted()).toEqual([...Array(20).fill('invitation-invalid'), ...Array(30).fill('ok')]);
    expect(await run('list-users', { prefix: 'pupil' })).toMatchObject({ total: 30 });
    expect(await signUp('late')).toBe('invitation-needed');
  });

  test('does not count failed or retried sign-ups against an invitation, and rejects used, revoked and expired ones', async () => {
    await setRegistrationMode('INVITED');
    const [one, withdrawn, old] = [await invite(1), await invite(5), await invite(5)];
    expect([await signUp('ben', one), await signUp('boss', one)]).toEqual(['handle-taken', 'handle-taken']);
    const typed = { invitation: `${one.invitation.toUpperCase()}.`, commandId: 'once' };
    expect([await signUp('guest', typed), await signUp('guest', typed)]).toEqual(['ok', 'ok']);
    await run('end-invitation', { code: withdrawn.invitation });
    for (const link of [one, withdrawn, { invitation: `\0${hostile}` }]) expect(await signUp('next', link)).toBe('invitation-invalid');
    await setRegistrationMode('CLOSED');
    expect(await signUp('next', old)).toBe('registration-closed');
    await setRegistrationMode('INVITED');
    const expired = await createInvitation(system.services, { uses: 1, days: 1, note: '' }, commandLineIssuer, Date.now());
    expect(await signUp('next', { invitation: expired.code })).toBe('invitation-invalid');
  });

  test('reserves the handle of a pending application without writing to the log until it is approved', { tags: 'journey' }, async () => {
    await smtp.addConfirmedAddress(url, ada, 'ada@example.org');
    await setRegistrationMode('APPROVAL');
    const invited = await invite(1);
    const before = await system.node.log.tail();
    const application = { reason: hostile, email: 'wren@example.org', language: 'de' };
    expect(await signUp('wren')).toBe('reason-needed');
    expect([await signUp('wren', application), await signUp('wren', application), await logIn('wren')]).toEqual(
      Array(3).fill('application-pending'),
    );
    expect(await signUp('wren', { ...invited, password: 'somebody else' })).toBe('handle-taken');
    expect(await logIn('wren', { password: 'somebody else' })).toBe('wrong-credentials');
    expect(await system.node.log.tail()).toEqual(before);
    expect((await smtp.next('ada@example.org')).links).toEqual(['https://starling.example/settings/joining']);

    const [{ id, reason }] = await pendingApplications();
    expect(reason).toBe(hostile);
    expect(await Promise.all(system.urls.map((at) => outcome(`approveApplication(id: "${id}")`, ada, at)))).toContain('ok');
    expect(await outcome(`refuseApplication(id: "${id}")`, ada)).toBe('application-not-found');
    await system.caughtUp();
    expect(await logIn('wren')).toBe('ok');
    const emails = [await smtp.next(application.email), await smtp.next(application.email)];
    expect(emails.map(({ links }) => new URL(links[0]!).pathname).toSorted()).toEqual(['/confirm', '/login']);
    expect(await sql('select from starling.applications')).toEqual([]);
  });

  test('releases the handle of a rejected or expired application, and shows the earlier rejection', async () => {
    await setRegistrationMode('APPROVAL');
    await signUp('crow', { reason: 'spam' });
    const [{ id }] = await pendingApplications();
    await outcome(`refuseApplication(id: "${id}")`, ada);
    expect(await logIn('crow')).toBe('application-refused');
    expect(await signUp('crow', { reason: 'again', password: 'somebody else' })).toBe('application-pending');
    expect(await outcome(`approveApplication(id: "${id}")`, ada)).toBe('application-not-found');
    expect(await pendingApplications()).toMatchObject([{ reason: 'again', refusedAt: expect.any(String) }]);
    await sql(`update starling.applications set expires_at = expires_at - ${limits.applicationMs}`);
    expect(await signUp('crow', await invite(1))).toBe('ok');
  });

  test('applies the same rules to the REST API', async () => {
    await setRegistrationMode('APPROVAL');
    const post = (more: object) =>
      fetch(`${url}/rest/user`, { method: 'POST', body: new URLSearchParams({ name: 'rook', password, ...more }) });
    expect((await post({})).status).toBe(403);
    expect(await (await post({ reason: 'Birds' })).text()).toContain('application-pending');
    expect((await post(await invite(1))).ok).toBe(true);
    expect(await pendingApplications()).toEqual([]);
  });
});

function unpack(name: string) {
  const path = join(folder.path, name);
  extractZip(`${path}.zip`, path);
  return { path, read: (file: string) => readFile(join(path, file), 'utf8') };
}

describe('an account export', () => {
  test('contains posts, reactions and relationships, and can be imported again', { tags: 'journey' }, async () => {
    const { token } = await register(url, 'mover');
    const write = async (input: object, as = token) =>
      (await gql(url, `mutation { createPost(${inputOf(input)}) { post { id url } } }`, {}, as)).createPost.post;
    const first = await write({ text: `${hostile}\n\n@ben #Vögel https://example.org/?a=1&b=2`, contentWarning: hostile, language: 'de' });
    const image = await upload(url, token);
    await postImages(url, token, [{ id: image.id, description: hostile }], { inReplyTo: first.id, visibility: 'UNLISTED' });
    const [regretted, others] = [await write({ text: 'regretted' }), await write({ text: 'of Ben' }, ben)];
    const reactions = ['like', 'bookmark', 'repost'].map((reaction) => `${reaction}(input: { id: "${others.id}" })`);
    for (const call of [
      ...reactions,
      `like(input: { id: "${others.id}", emoji: "🎉" })`,
      `deletePost(input: { id: "${regretted.id}" })`,
      'follow(input: { handle: "ben" })',
      'block(input: { handle: "cleo" })',
      'mute(input: { handle: "ada" })',
    ])
      expect(await outcome(call, token), call).toBe('ok');
    await smtp.addConfirmedAddress(url, token, 'mover@example.org');

    expect((await download(`${url}/export`)).status).toBe(401);
    const fetchZip = () => download(`${otherUrl}/export?language=ar`, { headers: { authorization: `Bearer ${token}` } });
    expect((await Promise.all([fetchZip(), fetchZip()])).map(({ status }) => status)).toEqual(expect.arrayContaining([200, 429]));
    await writeFile(join(folder.path, 'mover.zip'), (await fetchZip()).bytes);
    const { path, read } = unpack('mover');
    expect(await read('index.html')).toMatch(/dir="rtl"[^]*href="posts.html"/);
    expect(await read('posts.html')).toContain(`src="media_attachments/${image.id}.`);
    expect((await read('posts.html')) + (await read('likes.html'))).not.toMatch(/<script|regretted|of Ben/);
    expect(await read('following_accounts.csv')).toBe(
      'Account address,Show boosts,Notify on new posts,Languages\nben@starling.example,true,false,\n',
    );
    expect(await read('blocked_accounts.csv')).toBe('cleo@starling.example\n');
    expect(await read('muted_accounts.csv')).toContain('\nada@starling.example,true\n');
    expect(await read('bookmarks.csv')).toBe(`${others.url}\n`);
    expect(JSON.parse(await read('likes.json'))).toMatchObject({ totalItems: 1, orderedItems: [others.url] });
    expect(JSON.parse(await read('reactions.json')).orderedItems).toEqual([{ type: 'Like', object: others.url, content: '🎉' }]);
    expect(await read('likes.html')).toContain('🎉');
    expect(JSON.parse(await read('outbox.json')).orderedItems.at(-1)).toMatchObject({ type: 'Announce', object: others.url });
    expect(JSON.parse(await read('private.json'))).toMatchObject({ email: 'mover@example.org' });

    // The import keeps dates that are older than a day.
    await writeFile(join(path, 'outbox.json'), (await read('outbox.json')).replaceAll(/"published":"\d{4}/g, '"published":"2016'));
    const imported = await run('import', {
      posts: join(path, 'outbox.json'),
      follows: join(path, 'follows.csv'),
      author: 'moved',
      sameUsers: 'all',
    });
    expect(imported).toMatchObject({ posts: 2, pictures: 1, follows: 1 });
    await system.caughtUp();
    const posts =
      '{ posts(replies: true, reposts: false) { edges { node { text contentWarning language visibility inReplyTo { text } media { description width } } } } }';
    const { before, after } = await gql(url, `{ before: user(handle: "mover") ${posts} after: user(handle: "moved") ${posts} }`);
    expect(after.posts.edges).toHaveLength(2);
    expect(after).toEqual(before);
    await run('export-user', { handle: 'moved', file: join(folder.path, 'moved.zip') });
    expect(await unpack('moved').read('outbox.json')).toContain('"published":"2016');
  });

  test('by an operator includes every page, works for suspended accounts, and never overwrites a file', async () => {
    const [posts, file] = [join(folder.path, 'posts.txt'), join(folder.path, 'busy.zip')];
    await writeFile(posts, Array.from({ length: batchSize + 1 }, (_, number) => `Post ${number}\n`).join(''));
    await run('import', { posts, author: 'busy' });
    await run('suspend-user', { handle: 'busy' });
    await run('export-user', { handle: 'busy', file });
    await expect(run('export-user', { handle: 'ben', file })).rejects.toThrow('already exists');
    const { read } = unpack('busy');
    expect(JSON.parse(await read('outbox.json')).orderedItems).toHaveLength(batchSize + 1);
    expect(await read('posts.html')).toContain('href="posts-2.html"');
    expect((await read('posts-2.html')).match(/<article/g)).toHaveLength(1);
    await run('delete-user', { handle: 'busy' });
    await expect(run('export-user', { handle: 'busy', file })).rejects.toThrow('there is no user');
  });
});
