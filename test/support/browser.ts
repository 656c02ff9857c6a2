import { spawn } from 'node:child_process';
import { access, constants } from 'node:fs/promises';
import { delimiter, join } from 'node:path';
import { WebSocket } from 'ws';
import { endWithRunner } from './end-with-runner.ts';
import { createTempDir } from './temp-dir.ts';
import { eventually } from './wait-for.ts';

const names = ['chromium', 'chromium-browser', 'google-chrome', 'google-chrome-stable'];

/** Debian's binary. The command on PATH is a wrapper script, and killing it would leave the browser running. */
const headlessShell = '/usr/lib/chromium/chromium-headless-shell';

/**
 * Finds a Chromium binary. Prefers the headless shell, which draws no toolbars, so a window costs a quarter as much.
 * `full` requires a complete browser on PATH, for features such as notifications.
 */
export async function findBrowser({ full = false } = {}): Promise<string | undefined> {
  const onPath = (process.env['PATH'] ?? '').split(delimiter).flatMap((folder) => names.map((name) => join(folder, name)));
  for (const path of full ? onPath : [headlessShell, ...onPath]) {
    const runs = await access(path, constants.X_OK).then(
      () => true,
      () => false,
    );
    if (runs) return path;
  }
  return undefined;
}

/** A page that is controlled and observed through the DevTools protocol. */
export interface BrowserPage {
  /** The URLs of all requests and WebSockets. */
  readonly requested: readonly string[];
  /** Console errors, uncaught exceptions, and browser errors such as content security policy violations. */
  readonly errors: readonly string[];
  /** Runs before the scripts of the next page. */
  beforeScripts(script: string): Promise<void>;
  open(url: string): Promise<void>;
  /** In CSS pixels. */
  resize(width: number, height: number): Promise<void>;
  evaluate<T>(expression: string): Promise<T>;
}

export interface Browser {
  readonly page: BrowserPage;
  close(): Promise<void>;
}

interface CallResponse {
  readonly result?: unknown;
  readonly error?: { readonly message: string };
}

interface Event {
  readonly method: string;
  readonly params: {
    readonly request?: { readonly url: string };
    readonly url?: string;
    readonly type?: string;
    readonly args?: readonly { readonly value?: unknown; readonly description?: string }[];
    readonly entry?: { readonly level: string; readonly text: string; readonly url?: string };
    readonly exceptionDetails?: { readonly text: string; readonly exception?: { readonly description?: string } };
  };
}

/** Starts a headless browser with its own profile, which can reach only 127.0.0.1. */
export async function startBrowser(path: string): Promise<Browser> {
  const profile = await createTempDir('browser');
  const args = [
    '--headless=new',
    '--no-sandbox',
    '--disable-gpu',
    '--disable-dev-shm-usage',
    '--disable-background-networking',
    '--no-first-run',
    '--host-resolver-rules=MAP * ~NOTFOUND , EXCLUDE 127.0.0.1',
    '--remote-debugging-port=0',
    `--user-data-dir=${profile.path}`,
    'about:blank',
  ];
  const child = spawn(path, args, { stdio: ['ignore', 'ignore', 'pipe'] });
  endWithRunner(child);
  const ended = new Promise<void>((resolve) => void child.once('close', () => resolve()));
  let stderr = '';
  child.stderr.setEncoding('utf8').on('data', (chunk: string) => (stderr = (stderr + chunk).slice(-100_000)));
  const close = async () => {
    child.kill('SIGKILL');
    await ended;
    await profile.remove();
  };
  try {
    const [, address] = await eventually(() => /DevTools listening on (ws:\/\/\S+)/.exec(stderr), 'the browser listens', 60_000);
    return { page: await openPage(address!), close };
  } catch (cause) {
    await close();
    throw new Error(`the browser did not start: ${stderr}`, { cause });
  }
}

async function openPage(address: string): Promise<BrowserPage> {
  const socket = new WebSocket(address);
  await new Promise<void>((resolve, reject) => {
    socket.once('open', () => resolve());
    socket.once('error', reject);
  });
  const pending = new Map<number, (response: CallResponse) => void>();
  const requested: string[] = [];
  const errors: string[] = [];
  let session: string | undefined;
  let sent = 0;
  socket.on('message', (data: Buffer) => {
    const message = JSON.parse(data.toString()) as { id?: number } & Event & CallResponse;
    if (message.id === undefined) recordEvent(message, requested, errors);
    else pending.get(message.id)?.(message);
  });

  async function call<T>(method: string, params: object = {}): Promise<T> {
    const id = ++sent;
    const responded = new Promise<CallResponse>((resolve) => pending.set(id, resolve));
    socket.send(JSON.stringify({ id, method, params, ...(session !== undefined && { sessionId: session }) }));
    const { result, error } = await responded;
    pending.delete(id);
    if (error) throw new Error(`${method}: ${error.message}`);
    return result as T;
  }

  const { targetId } = await call<{ targetId: string }>('Target.createTarget', { url: 'about:blank' });
  session = (await call<{ sessionId: string }>('Target.attachToTarget', { targetId, flatten: true })).sessionId;
  for (const domain of ['Network', 'Runtime', 'Log', 'Page']) await call(`${domain}.enable`);
  return {
    requested,
    errors,
    beforeScripts: (source) => call('Page.addScriptToEvaluateOnNewDocument', { source }),
    open: (url) => call('Page.navigate', { url }),
    resize: (width, height) => call('Emulation.setDeviceMetricsOverride', { width, height, deviceScaleFactor: 1, mobile: false }),
    async evaluate<T>(expression: string) {
      const { result } = await call<{ result: { value: T } }>('Runtime.evaluate', { expression, awaitPromise: true, returnByValue: true });
      return result.value;
    },
  };
}

function recordEvent({ method, params }: Event, requested: string[], errors: string[]): void {
  if (method === 'Network.requestWillBeSent') requested.push(params.request!.url);
  else if (method === 'Network.webSocketCreated') requested.push(params.url!);
  else if (method === 'Runtime.exceptionThrown')
    errors.push(params.exceptionDetails!.exception?.description ?? params.exceptionDetails!.text);
  else if (method === 'Log.entryAdded' && params.entry!.level === 'error') errors.push(`${params.entry!.text} ${params.entry!.url ?? ''}`);
  else if (method === 'Runtime.consoleAPICalled' && (params.type === 'error' || params.type === 'assert')) {
    errors.push((params.args ?? []).map(({ value, description }) => description ?? JSON.stringify(value)).join(' '));
  }
}
