import { spawn, type ChildProcess } from 'node:child_process';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { freePorts } from '../../src/operations/cluster/free-ports.ts';
import { findNatsServer } from '../../src/operations/cluster/nats-server-binary.ts';
import { versionMin, versionMinReplicated } from '../../src/events/jetstream/server-version.ts';
import { endWithRunner } from './end-with-runner.ts';
import { createTempDir } from './temp-dir.ts';
import { eventually } from './wait-for.ts';

export interface NatsServerOptions {
  readonly user?: string;
  readonly pass?: string;
  readonly token?: string;
  readonly maxPayloadBytes?: number;
  readonly jetStream?: boolean;
  readonly storeBytesMax?: number;
  /** JetStream's `sync_interval`, such as `1s` or `always`. */
  readonly syncInterval?: string;
  /** Extra lines for the configuration file. */
  readonly config?: string;
}

export interface NatsServer {
  /** `nats://127.0.0.1:PORT`, without credentials; the same after a restart. */
  readonly url: string;
  /** The directory of JetStream. */
  readonly store: string;
  /** Shuts the server down gracefully. */
  stop(): Promise<void>;
  /** Kills the server with SIGKILL. */
  kill(): Promise<void>;
  /** Suspends the server with SIGSTOP until `resume`, which simulates an overloaded or unreachable machine. */
  pause(): void;
  resume(): void;
  /** Restarts the server on the same port and store, optionally with new options. */
  restart(changed?: NatsServerOptions): Promise<void>;
  /** Reloads the configuration without disconnecting clients. Returns before the reload has taken effect. */
  reload(changed: NatsServerOptions): Promise<void>;
  /** Stops it and removes its files. */
  remove(): Promise<void>;
}

/** The minimum version for a standalone server. Tests use an older version only if STARLING_NATS_SERVER selects it. */
const standaloneVersionMin = process.env['STARLING_NATS_SERVER'] ? versionMin : versionMinReplicated;

const available = findNatsServer(process.env, standaloneVersionMin);

/** Why tests that need NATS are skipped, if they are. */
export const natsMissing =
  'problem' in available
    ? `${available.problem}. Install nats-server ${standaloneVersionMin} or later, or set STARLING_NATS_SERVER to its path.`
    : undefined;

/**
 * Starts a real nats-server on a free loopback port.
 * @throws if no installed version is new enough.
 */
export async function startNatsServer(options: NatsServerOptions = {}, needed = standaloneVersionMin): Promise<NatsServer> {
  const found = findNatsServer(process.env, needed);
  if ('problem' in found) throw new Error(`${found.problem}: run "node scripts/nats-server.ts"`);
  const directory = await createTempDir('nats');
  const configFile = join(directory.path, 'nats.conf');
  await writeFile(configFile, configOf(options, directory.path));
  const [port] = (await freePorts(1)) as [number];
  let child = await launch(found.path, configFile, port);

  const end = async (signal: NodeJS.Signals) => {
    if (child.exitCode !== null || child.signalCode !== null) return;
    const ended = new Promise((resolve) => child.once('exit', resolve));
    child.kill(signal);
    await ended;
  };
  return {
    url: `nats://127.0.0.1:${port}`,
    store: storeOf(directory.path),
    stop: () => end('SIGTERM'),
    kill: () => end('SIGKILL'),
    pause: () => void child.kill('SIGSTOP'),
    resume: () => void child.kill('SIGCONT'),
    async restart(changed) {
      await end('SIGTERM');
      if (changed) await writeFile(configFile, configOf(changed, directory.path));
      child = await launch(found.path, configFile, port);
    },
    async reload(changed) {
      await writeFile(configFile, configOf(changed, directory.path));
      child.kill('SIGHUP');
    },
    async remove() {
      await end('SIGKILL');
      await directory.remove();
    },
  };
}

function configOf(options: NatsServerOptions, directory: string): string {
  const lines: string[] = [];
  if (options.user !== undefined) lines.push(`authorization { user: "${options.user}", password: "${options.pass ?? ''}" }`);
  if (options.token !== undefined) lines.push(`authorization { token: "${options.token}" }`);
  if (options.maxPayloadBytes !== undefined) lines.push(`max_payload: ${options.maxPayloadBytes}`);
  const limit = options.storeBytesMax === undefined ? '' : `, max_file_store: ${options.storeBytesMax}`;
  const sync = options.syncInterval === undefined ? '' : `, sync_interval: "${options.syncInterval}"`;
  if (options.jetStream) lines.push(`jetstream { store_dir: "${storeOf(directory)}"${limit}${sync} }`);
  return [...lines, options.config ?? '', ''].join('\n');
}

function storeOf(directory: string): string {
  return join(directory, 'jetstream');
}

async function launch(binary: string, configFile: string, port: number): Promise<ChildProcess> {
  const child = spawn(binary, ['-a', '127.0.0.1', '-p', String(port), '-c', configFile], { stdio: ['ignore', 'ignore', 'pipe'] });
  endWithRunner(child);
  let output = '';
  child.stderr.setEncoding('utf8').on('data', (text: string) => (output += text.length + output.length > 100_000 ? '' : text));
  try {
    await eventually(() => {
      if (child.exitCode !== null) throw new Error(`it ended with ${child.exitCode}: ${output}`);
      return output.includes('Server is ready');
    }, 'nats-server is ready');
    return child;
  } catch (cause) {
    child.kill('SIGKILL');
    throw cause;
  }
}
