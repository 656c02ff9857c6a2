import { readdir, rename, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { exists } from '../../src/platform/disk/exists.ts';
import { createFreshData } from '../support/fresh-data.ts';
import { formOf, sample, upload } from '../support/images.ts';
import { readPage } from '../support/page-links.ts';
import { startPushService } from '../support/push-service.ts';
import { startSmtpServer } from '../support/smtp-server.ts';
import { launchStarling, runScripted, runStarling, startStarling } from '../support/starling-process.ts';
import { createTempDir, type TempDir } from '../support/temp-dir.ts';
import { signUp, userClient, type UserClient } from '../support/user-client.ts';
import { eventually } from '../support/wait-for.ts';
import { startReceiver } from '../support/webhook-receiver.ts';

let folder: TempDir;
let history: Awaited<ReturnType<typeof writeHistory>>;
const at = (name: string) => join(folder.path, name);
const password = 'correct horse battery';
const slow = { timeout: 180_000 };

beforeAll(async () => {
  folder = await createTempDir('recover');
  const node = await startStarling({ dataDirectory: await createFreshData(at('data')) });
  history = await writeHistory(node.url).finally(() => node.stop());
});

afterAll(() => folder.remove());

async function run(args: readonly string[], expected = 0): Promise<string> {
  const { exitCode, output } = await runStarling(args);
  expect(exitCode, output).toBe(expected);
  return output;
}

async function start(name: string, env: Record<string, string> = {}) {
  const node = await startStarling({ dataDirectory: at(name), env });
  onTestFinished(async () => void (await node.stop()));
  await eventually(async () => (await fetch(`${node.url}/readyz`)).ok, 'the read models are built', 60_000);
  return { ...node, as: ({ handle, token }: UserClient) => userClient(node.url, handle, token) };
}

const act = async (user: UserClient, mutation: string, input: string) => expect(await user.act(mutation, input)).toBeUndefined();
const logIn = (url: string, handle: string, secret: string) =>
  userClient(url, handle).act('login', `handle: "${handle}", password: "${secret}"`);
const positionOf = async (name: string): Promise<string> =>
  JSON.parse((await runScripted(['status', '--json', '--data', at(name)])).results).log.position;

async function publicTexts(url: string): Promise<string[]> {
  const { publicTimeline } = await userClient(url, '').ask('{ publicTimeline { edges { node { text } } } }');
  return publicTimeline.edges.map(({ node }: { node: { text: string } }) => node.text).toSorted();
}

async function writeHistory(url: string) {
  const [ada, ben, cyd, dan] = await signUp(url, 'ada', 'ben', 'cyd', 'dan');
  const postImage = async (text: string) => {
    const { id } = await upload(url, ada.token!, formOf(sample('location.jpg'), {}));
    await ada.post(text, { media: [{ id }] });
    return id;
  };
  const image = await postImage('kept');
  await act(ada, 'deletePost', `id: "${(await ada.post('deleted before')).id}"`);
  const regretted = await ada.post('deleted later');
  await act(ada, 'muteWord', 'word: "spoiler"');
  await cyd.post('by cyd');
  const { code } = JSON.parse((await runScripted(['invitation', 'create', '--json', '--data', at('data')])).results);
  const position = await positionOf('data');

  await writeFile(at('posts.csv'), 'author,text,created_at\nspammer,imported,2012-01-01T00:00:00Z\n');
  await run(['import', '--posts', at('posts.csv'), '--data', at('data')]);
  await postImage('later');
  await act(ada, 'deletePost', `id: "${regretted.id}"`);
  await act(ada, 'unmuteWord', 'word: "spoiler"');
  await act(ada, 'updateProfile', 'name: "Later"');
  await act(ada, 'block', 'handle: "dan"');
  await act(ben, 'changePassword', `oldPassword: "${password}", newPassword: "a later password"`);
  await act(cyd, 'deleteAccount', `password: "${password}"`);
  await run(['user', 'suspend', 'dan', '--data', at('data')]);
  await run(['invitation', 'end', code, '--data', at('data')]);
  const [eve] = await signUp(url, 'eve');
  const { login } = await userClient(url, 'ada').ask(`mutation { login(input: { handle: "ada", password: "${password}" }) { token } }`);
  return { ada, endedSessions: [ben, cyd, dan, eve, userClient(url, 'ada', login.token)], image, position };
}

test('the commands in the manual recover a running system to just before an import', slow, async () => {
  const source = await start('data');
  const [dryRun = [], recover = [], , allow = []] = readPage('docs/running/recovery.md')
    .match(/(?<=^(\$ )?starling ).+/gm)!
    .map((line) => line.replaceAll('./', `${folder.path}/`).split(' '));
  const before = await positionOf('data');
  const point = /--until (\S+)/.exec(await run(dryRun))![1]!;
  const output = await run([...recover.slice(0, -1), point]);
  expect(output).toContain('Kept from after the point: the end of invitations');
  expect(output).toContain('  @ada: 1 block; 1 post deletion; 1 filter deletion; 1 profile change\n');
  expect(output).toContain('  @ben: 1 password change\n  @cyd: 1 account deletion\n  @dan: 1 suspension\n');

  const copy = await start('data-recovered');
  expect(await publicTexts(copy.url)).toEqual(['kept']);
  const files = await readdir(at('data-recovered/media'), { recursive: true });
  expect(files.filter((name) => name.endsWith('.original'))).toEqual([expect.stringContaining(history.image)]);
  expect(await logIn(copy.url, 'ben', 'a later password')).toBeUndefined();
  await signUp(copy.url, 'eve');
  for (const user of history.endedSessions) await expect(copy.as(user).post('intruder'), user.handle).rejects.toThrow(/UNAUTHENTICATED/);
  await copy.as(history.ada).post('still logged in');
  await expect(copy.as(history.ada).ask(`{ privacy(atLeast: "${point}") { notSuggested } }`)).rejects.toThrow(/log/);
  await run(['verify', '--media', '--data', at('data-recovered')]);

  expect(await positionOf('data')).toBe(before);
  expect(await publicTexts(source.url)).toContain('later');
  expect(await run(allow, 1)).toContain('the original is still running');
  await source.stop();
  await run(allow);
});

test('a copy does not replace an original on which something has been deleted since the recovery', slow, async () => {
  await createFreshData(at('busy'));
  const source = await start('busy', { STARLING_BACKUP_TO: at('busy-backup') });
  const [ada] = await signUp(source.url, 'ada');
  const { id } = await ada.post('regretted');
  await run(['backup', at('busy.tar.gz'), '--data', at('busy')]);
  const recover = (from: string, to: string) => run(['recover', at(from), at(to), '--until', 'end']);
  const allow = (name: string, expected: number, ...flags: string[]) => run(['outbound', 'allow', '--data', at(name), ...flags], expected);
  await recover('busy', 'from-running');
  await recover('busy.tar.gz', 'from-file');
  const [newcomer] = await signUp(source.url, 'newcomer');
  await act(newcomer, 'updateProfile', 'name: "Not in any copy"');
  await act(ada, 'deletePost', `id: "${id}"`);
  await source.stop();
  for (const name of ['from-running', 'from-file'])
    expect(await allow(name, 1)).toContain(`lacks later deletions, edits or restrictions of the original at ${at('busy')} (PostDeleted)`);

  await recover('busy', 'before-erasure');
  await run(['erase', '--grace', '0', '--data', at('busy')]);
  expect(await allow('before-erasure', 1)).toContain('(ErasureCompleted)');

  // As on the tutorial's server, the copy takes the original's place.
  await recover('busy', 'from-stopped');
  await rename(at('busy'), at('busy.old'));
  await rename(at('from-stopped'), at('busy'));
  expect(await allow('busy', 0)).toContain('now allowed');
  expect(await allow('from-running', 1)).toContain('may have kept running after the recovery, but cannot be read');
  expect(await allow('from-running', 0, '--force')).toContain('now allowed');

  expect(await recover('busy-backup', 'from-lost')).toContain('The original was not found');
  expect(await allow('from-lost', 0)).toContain('now allowed');
});

test('erased content stays deleted even if deletions are undone, and an erased password lets nobody in', slow, async () => {
  await run(['move', at('data'), at('erased')]);
  const copyLog = ['log', 'copy', at('erased'), at('outdated'), '--log-only'];
  await run(copyLog);
  await start('erased');
  await run(['erase', '--grace', '0', '--data', at('erased')]);
  expect(await run(copyLog, 1)).toContain('has erased content that the target still contains');
  const preview = await run(['recover', at('erased'), '--dry-run', '--until', history.position]);
  expect(preview, 'only an erased word is not covered by what is kept').toContain('is reset: 1 account setting.');
  const output = await run(['recover', at('erased'), at('repaired'), '--until', history.position, '--undo-restrictions', 'all']);
  expect(output).toMatch(/stays deleted or is reset: 2 account settings, 1 post, 1 account\./);
  expect(output).toContain('was erased: @ben.');

  const copy = await start('repaired');
  expect(await publicTexts(copy.url)).toEqual(['kept']);
  expect(await copy.as(history.ada).ask('{ viewer { name } mutedWords { word } }')).toEqual({ viewer: { name: 'ada' }, mutedWords: [] });
  for (const attempt of ['', password, 'a later password']) expect(await logIn(copy.url, 'ben', attempt)).toBe('wrong-credentials');
  await run(['verify', '--media', '--data', at('repaired')]);
});

test('an interrupted recovery cannot start, and a finished one shares nothing with its source', slow, async () => {
  const recover = ['recover', at('data'), at('killed'), '--until', history.position];
  const { child, output, ended } = launchStarling(recover);
  child.stderr!.on('data', () => output().includes('reading the log') && child.kill('SIGKILL'));
  expect(await ended).toBe('SIGKILL');
  await expect(start('killed')).rejects.toThrow('was interrupted');
  await run(recover);
  expect(await run(recover, 1)).toContain('never overwrites');
  await expect(start('killed', { STARLING_MEDIA: at('data/media') })).rejects.toThrow('could damage its original');

  expect(await run(['recover', at('data'), at('none'), '--until', '2001-01-01T00:00Z'], 1)).toContain('choose a later point');
  expect(await run(['recover', at('killed'), at('none'), '--until', history.position], 2)).toContain('another event log');
  expect(await exists(at('none'))).toBe(false);
});

test.for(['v2', 'v4'])('a released backup (%s) is recovered up to an event', slow, async (set) => {
  const file = join(import.meta.dirname, `../released/backup-${set}.tar.gz`);
  const readEventIds = async (name: string) => (await runScripted(['events', '--data', at(name)])).results.match(/(?<=^\{"id":")\w+/gm)!;
  expect(await run(['restore', file, '--data', at(`whole-${set}`)])).toContain('may be undone, including deletions');
  const events = await readEventIds(`whole-${set}`);
  const kept = events.slice(0, Math.floor(events.length * 0.8));
  expect(await run(['recover', file, at(set), '--until', kept.at(-1)!])).toContain('since the backup of');
  // The restrictions that the recovery keeps follow as new events.
  expect((await readEventIds(set)).filter((id) => events.includes(id))).toEqual(kept);
  await start(set);
  await run(['verify', '--media', '--data', at(set)]);
  if (set === 'v2') return;
  const preview = () => run(['recover', at(set), '--dry-run', '--until', kept.at(-1)!]);
  await eventually(async () => (await preview()).includes('before an upgrade'), 'the migration is noticed', 60_000);
});

test('a recovered system sends nothing until it is allowed to, and then nothing stale', slow, async () => {
  const [smtp, push, receiver] = await Promise.all([startSmtpServer(), startPushService(), startReceiver()]);
  onTestFinished(async () => void (await Promise.all([smtp.stop(), push.close()])));
  const env = {
    ...receiver.env,
    STARLING_MAIL: smtp.settings.mail,
    STARLING_PUBLIC_URL: smtp.settings.publicUrl,
    STARLING_PUSH_SERVICES: push.url,
  };
  await createFreshData(at('sending'));
  const source = await start('sending', env);
  const [ada, ben] = await signUp(source.url, 'ada', 'ben');
  await smtp.addConfirmedAddress(source.url, ada.token!, 'ada@example.org');
  const device = push.newDevice((await ada.ask('{ webPushKey }')).webPushKey);
  const input = { ...device.subscription, mentions: true, answers: true };
  await ada.ask('mutation ($input: WebPushInput!) { subscribeWebPush(input: $input) { userErrors { code } } }', { input });
  await ben.post('before');
  const position = await positionOf('sending');
  await ben.post('undone');
  await receiver.until('undone');
  await source.stop();
  await run(['recover', at('sending'), at('quiet'), '--until', position]);

  const copy = await start('quiet', env);
  await copy.as(ben).post('blocked @ada');
  await act(copy.as(ben), 'changeEmail', 'address: "stale@example.org"');
  expect(copy.output()).toContain('starling outbound allow');
  expect(await run(['status', '--data', at('quiet')])).toContain('starling outbound allow');
  await run(['log', 'copy', at('quiet'), at('without-database'), '--log-only']);
  expect((await start('without-database')).output()).toContain('starling outbound allow');
  expect(receiver.texts()).toEqual(['before', 'undone']);

  expect(await run(['outbound', 'allow', '--data', at('quiet')])).toContain('Discarded 1 waiting email');
  await copy.as(ben).post('allowed @ada');
  await act(copy.as(ben), 'requestPasswordReset', 'account: "ada"');
  await smtp.next('ada@example.org');
  expect(smtp.unreadOf('stale@example.org')).toEqual([]);
  expect(await receiver.until('allowed @ada')).toEqual(['before', 'undone', 'blocked @ada', 'allowed @ada']);
  expect((await eventually(() => device.received[0], 'a notification arrives', 30_000)).body).toBe('allowed @ada');
  expect(await run(['status', '--data', at('quiet')])).not.toContain('outbound');
  expect(await run(['outbound', 'allow', '--data', at('quiet')])).toContain('already allowed');
});
