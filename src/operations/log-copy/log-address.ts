import { realpath } from 'node:fs/promises';
import { resolve } from 'node:path';
import type { Clock } from '../../platform/clock.ts';
import type { Config } from '../../config/config.ts';
import { logFolder, openDataDirectory, requireDataDirectory } from '../../platform/disk/data-directory.ts';
import type { EventLog } from '../../events/event-log.ts';
import { openEventStoreDbImport, openEventStoreDbLog } from '../../events/eventstoredb/log.ts';
import { openJetStreamImport } from '../../events/jetstream/import.ts';
import { openJetStreamLog } from '../../events/jetstream/log.ts';
import { openLmdbImport, openLmdbLog } from '../../events/lmdb/log.ts';
import type { Logger } from '../../platform/logger.ts';
import type { NatsOptions } from '../../platform/nats/nats-connection.ts';
import type { Random } from '../../platform/random.ts';
import { UsageError } from '../../config/usage-error.ts';
import type { SourceLog, LogImport } from '../../events/copy/log-import.ts';
import { eventTypes } from '../../network/events.ts';

/** The location of a log. `directory` is the absolute path of a data directory. `url` may contain a password, so it is never printed. */
export type LogAddress =
  | { readonly engine: 'lmdb'; readonly directory: string }
  | ({ readonly engine: 'jetstream'; readonly space: string } & NatsServers)
  | { readonly engine: 'eventstoredb'; readonly space: string; readonly url: string };

interface NatsServers {
  readonly servers: readonly string[];
  readonly files: NonNullable<NatsOptions['files']>;
  readonly replicas: number | undefined;
}

export interface LogPorts {
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
}

/** The address syntax, for help and error messages. */
export const addressForms = 'lmdb:DIRECTORY (or just DIRECTORY), jetstream:SPACE or eventstoredb:SPACE';

/**
 * The addresses of servers come from the environment, as for a node.
 * @throws {UsageError}
 */
export function parseLogAddress(text: string, config: Config): LogAddress {
  const [, scheme, rest = ''] = /^([a-z]{2,}):(.*)$/s.exec(text) ?? [undefined, 'lmdb', text];
  if (rest === '' || rest.includes('\0')) throw new UsageError(`"${text}" is not a valid log address: use ${addressForms}`);
  if (scheme === 'lmdb') return { engine: 'lmdb', directory: resolve(rest) };
  if (scheme === 'jetstream') return jetStream(rest, config);
  if (scheme !== 'eventstoredb') throw new UsageError(`"${scheme}:" is not a supported event log: use ${addressForms}`);
  return eventStoreDb(rest, config);
}

/**
 * The log that a node with this configuration uses.
 * @throws {UsageError}
 */
export function configuredLog(config: Config): LogAddress {
  const { logEngine, dataDirectory, space = 'starling' } = config;
  switch (logEngine) {
    case 'lmdb':
      return { engine: 'lmdb', directory: dataDirectory };
    case 'eventstoredb':
      return eventStoreDb(space, config);
    case 'jetstream':
      return jetStream(space, config);
  }
}

function jetStream(space: string, { natsUrl, natsFiles, logReplicas }: Config): LogAddress {
  if (natsUrl === undefined) throw new UsageError('jetstream needs NATS_URL, the address of its servers');
  if (!/^[A-Za-z0-9_-]{1,64}$/.test(space))
    throw new UsageError(`"${space}" is not a valid space name: use 1 to 64 characters from A-Z, a-z, 0-9, _ and -`);
  return { engine: 'jetstream', space, servers: natsUrl, files: natsFiles, replicas: logReplicas };
}

function eventStoreDb(space: string, { eventStoreDbUrl: url }: Config): LogAddress {
  if (url === undefined) throw new UsageError('eventstoredb needs EVENTSTOREDB_URL, the address of its server');
  return { engine: 'eventstoredb', space, url };
}

export function formatLogAddress(address: LogAddress): string {
  return address.engine === 'lmdb' ? `lmdb:${address.directory}` : `${address.engine}:${address.space}`;
}

/** Symbolic links are followed. */
export async function isSameLog(a: LogAddress, b: LogAddress): Promise<boolean> {
  if (a.engine !== 'lmdb' || b.engine !== 'lmdb') return formatLogAddress(a) === formatLogAddress(b);
  const [one, other] = await Promise.all([a, b].map(({ directory }) => realpath(directory).catch(() => directory)));
  return one === other;
}

/**
 * Opens a log read-only, even while another process writes to it. `dense` means that commit numbers have no gaps.
 * @throws {LogUnavailable}
 */
export async function openLogToRead(address: LogAddress, ports: LogPorts): Promise<{ log: EventLog; dense: boolean }> {
  switch (address.engine) {
    case 'lmdb':
      await requireDataDirectory(address.directory);
      return {
        log: await openLmdbLog({ eventTypes, directory: resolve(address.directory, logFolder), readOnly: true, ...ports }),
        dense: true,
      };
    case 'jetstream':
      return {
        log: await openJetStreamLog({ eventTypes, ...address, ...ports, replicas: 1, name: 'starling reader', existing: true }),
        dense: true,
      };
    case 'eventstoredb':
      return { log: await openEventStoreDbLog({ eventTypes, ...address, ...ports, existing: true }), dense: false };
  }
}

/**
 * Opens the target of a copy for exclusive use.
 * @throws {LogUnavailable}
 * @throws {DirectoryInUse}
 */
export async function openCopyTarget(address: LogAddress, source: SourceLog, ports: LogPorts): Promise<LogImport> {
  switch (address.engine) {
    case 'lmdb':
      return openTargetDirectory(address.directory, source, ports);
    case 'jetstream':
      return openJetStreamImport({ eventTypes, ...address, source, ...ports, name: 'starling log copy' });
    case 'eventstoredb':
      return openEventStoreDbImport({ eventTypes, ...address, source, ...ports });
  }
}

async function openTargetDirectory(directory: string, source: SourceLog, ports: LogPorts): Promise<LogImport> {
  const held = await openDataDirectory(directory);
  try {
    const target = await openLmdbImport({ eventTypes, directory: held.inside(logFolder), source, ...ports });
    return {
      ...target,
      async close() {
        await target.close();
        await held.release();
      },
    };
  } catch (error) {
    await held.release();
    throw error;
  }
}
