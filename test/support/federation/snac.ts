import { execFile, spawn } from 'node:child_process';
import { existsSync, readdirSync } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { once } from 'node:events';
import { join } from 'node:path';
import { endWithRunner } from '../end-with-runner.ts';
import { createTempDir } from '../temp-dir.ts';
import { eventually } from '../wait-for.ts';
import type { Json } from './scripted-peer.ts';

/** Unpacked by `scripts/snac.ts`. */
const folder = fileURLToPath(new URL('../../../node_modules/.cache/snac/usr', import.meta.url));

export const hasSnac = existsSync(folder);

export type Snac = Awaited<ReturnType<typeof startSnac>>;

/** Runs snac2 with the C library from its own folder. */
function commandLine(...args: string[]): [string, string[]] {
  const libraries = join(
    folder,
    'lib',
    readdirSync(join(folder, 'lib')).find((name) => name.endsWith('-linux-gnu'))!,
  );
  const loader = readdirSync(libraries).find((name) => name.startsWith('ld-linux'))!;
  return [join(libraries, loader), ['--library-path', libraries, join(folder, 'bin/snac'), ...args]];
}

/** Starts a real snac2 with the user bob. It acknowledges activities before it checks them, so assert on what its API shows. */
export async function startSnac(origin: string) {
  const { host, port } = new URL(origin);
  const directory = await createTempDir('snac');
  const data = join(directory.path, 'data');
  const run = (command: string, ...args: string[]) => promisify(execFile)(...commandLine(command, data, ...args), { env: {} });

  const initializing = run('init');
  initializing.child.stdin!.end(`127.0.0.1\n${port}\n${host}\n\n\n`);
  await initializing;
  const settings = JSON.parse(await readFile(join(data, 'server.json'), 'utf8'));
  const changes = {
    protocol: 'http',
    shared_inboxes: true,
    disable_email_notifications: true,
    dbglevel: 1,
    queue_retry_minutes: 0.05,
    queue_retry_max: 30,
  };
  await writeFile(join(data, 'server.json'), JSON.stringify({ ...settings, ...changes }));
  const password = /password is (\S+)/.exec((await run('adduser', 'bob')).stdout)![1]!;

  const child = spawn(...commandLine('httpd', data), { env: {}, stdio: ['ignore', 'ignore', 'pipe'] });
  endWithRunner(child);
  const ended = once(child, 'close');
  let log = '';
  child.stderr.on('data', (chunk: Buffer) => (log += chunk.toString()));

  // snac2 does not keep connections open.
  const headers = { connection: 'close' };
  const login = {
    method: 'POST',
    headers: { ...headers, 'content-type': 'application/x-www-form-urlencoded' },
    body: `login=bob&passwd=${encodeURIComponent(password)}`,
  };
  const token = (await (await eventually(() => fetch(`${origin}/oauth/x-snac-get-token`, login), 'snac2 listens')).text()).trim();

  /** Calls its Mastodon API as bob. */
  async function api(method: string, path: string, body: Json = {}): Promise<Json[string]> {
    const response = await fetch(`${origin}/api/v1/${path}`, {
      method,
      headers: { ...headers, authorization: `Bearer ${token}`, 'content-type': 'application/json' },
      ...(method !== 'GET' && { body: JSON.stringify(body) }),
    });
    const text = await response.text();
    if (!response.ok) throw new Error(`snac2 responded to ${path} with ${response.status}`);
    return text && JSON.parse(text);
  }

  const statusesWith = async (text: string): Promise<Json[]> =>
    ((await api('GET', 'timelines/home?limit=80')) as Json[]).filter(({ content }) => content.includes(text));

  return {
    origin,
    uri: `${origin}/bob`,
    handle: `bob@${host}`,
    api,
    statusesWith,
    log: () => log.replaceAll(/^.* (?:mastoapi|timeline_link)_.*\n/gm, ''),
    /** Runs a command of its CLI as bob. */
    command: (name: string, ...args: string[]) => run(name, 'bob', ...args),
    /** Waits for a status in bob's home timeline. */
    shows: (text: string): Promise<Json> => eventually(async () => (await statusesWith(text))[0], `snac2 shows "${text}"`, 60_000, 100),
    /** Waits for a notification about a status, and returns the status. */
    async mentions(text: string): Promise<Json> {
      const find = async () =>
        ((await api('GET', 'notifications?limit=40')) as Json[]).find(({ status }) => status?.content.includes(text));
      return (await eventually(find, `snac2 notifies about "${text}"`, 30_000, 200))['status'];
    },
    async stop(): Promise<void> {
      child.kill('SIGTERM');
      await ended;
      await directory.remove();
    },
  };
}
