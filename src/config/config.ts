import { hostname } from 'node:os';
import { resolve } from 'node:path';
import type { SiteKeySource } from '../platform/disk/site-key-file.ts';
import type { Handle } from '../platform/handle.ts';
import { limits } from './limits.ts';
import type { LogLevel } from '../platform/logger.ts';
import { defaultPostsMemoryMb, defaultTimelineMemoryMb } from '../platform/machine-memory.ts';
import { completeDatabaseAddress } from './addresses/database.ts';
import { parseProviderAddress } from './addresses/provider-address.ts';
import type { ProviderAddress } from './addresses/provider-address.ts';
import { parseRates } from './rate-settings.ts';
import type { RateSettings } from './rate-settings.ts';
import { roles, settings } from './settings.ts';
import { parseSiteKey } from '../platform/site-key.ts';
import { parseOutsideSources } from './addresses/sources.ts';
import type { OutsideSource } from './addresses/sources.ts';
import type { LogEngine, Role, Setting, SettingName } from './settings.ts';
import { parseMailServer } from './addresses/mail-server.ts';
import type { MailServer } from './addresses/mail-server.ts';
import { parseStoreAddress } from './addresses/media-store.ts';
import type { StoreAddress } from './addresses/media-store.ts';
import {
  parseCores,
  parseCount,
  parseDatabaseConnections,
  parseDatabaseUrl,
  parseDays,
  parsePath,
  parseEventStoreDbUrl,
  parseHandles,
  parseHost,
  parseLabel,
  parseLogEngine,
  parseLogLevel,
  parseMegabytes,
  parseNamedHandles,
  parseNatsUrls,
  parseNodeName,
  parseOrigins,
  parsePort,
  parseProxies,
  parsePublicUrl,
  parseReplicas,
  parseRoles,
  parseSeconds,
  parseSpace,
} from './parse-settings.ts';

/** The settings of the operator. Only this file reads the environment. */
export interface Config {
  /** Absolute path. */
  readonly dataDirectory: string;
  /** False where it is the default: a node that keeps nothing then takes a temporary directory. */
  readonly dataDirectoryGiven: boolean;
  readonly roles: readonly Role[];
  /** Undefined: `starling start` asks the machine, and all else stays in one process. */
  readonly cores: number | undefined;
  readonly logEngine: LogEngine;
  /** Copies of a JetStream log, each on a server of its own. */
  readonly logReplicas: number;
  /** May have a password, so it is never shown. */
  readonly eventStoreDbUrl: string | undefined;
  readonly host: string;
  /** 0: any free port. */
  readonly port: number;
  /** An existing PostgreSQL instead of the embedded one. May have a password, so it is never shown. */
  readonly databaseUrl: string | undefined;
  /** The most connections of this node to PostgreSQL; undefined where the operator has said nothing. */
  readonly databaseConnections: number | undefined;
  /** NATS instead of the transport inside the process: one or more servers. May have a password, so it is never shown. */
  readonly natsUrl: readonly string[] | undefined;
  readonly natsFiles: NatsFiles;
  /** Separates systems that share a NATS or EventStoreDB. Undefined: the id of an embedded log, otherwise `starling`. */
  readonly space: string | undefined;
  readonly logLevel: LogLevel;
  /** What people call this node. */
  readonly name: string;
  /** Who may see the machine room. */
  readonly operators: readonly Handle[] | 'everybody';
  /** Name of the run in the statistics. */
  readonly label: string;
  /** Addresses and networks of the reverse proxies whose X-Forwarded-For is believed. */
  readonly trustedProxies: readonly string[];
  /** The identity provider. Has a secret, so it is never shown. */
  readonly oidc: ProviderAddress | undefined;
  /** Web pages of other origins that may use the gateway; `*` for all. */
  readonly origins: readonly string[];
  readonly pushServices: readonly string[];
  /** The address where people reach the gateway, without a slash at its end. Undefined: the one that it listens on. */
  readonly publicUrl: string | undefined;
  readonly mail: MailServer | undefined;
  /** Undefined in a cluster without STARLING_SITE_KEY. It is secret, so it is never shown. */
  readonly siteKey: SiteKeySource | undefined;
  /** How long an idle HTTP connection stays open. */
  readonly keepAliveMs: number;
  /** How long a gateway that stops goes on while it already counts as not ready. */
  readonly stopDelayMs: number;
  /** Streams outside of this system that trackers may follow. */
  readonly sources: readonly OutsideSource[];
  /** Days after which what came from them is deleted. */
  readonly keepDays: number;
  /** What one account may do in an hour; undefined where the operator has said nothing. */
  readonly rates: RateSettings | 'off' | undefined;
  /** Whom newcomers might follow. */
  readonly suggested: readonly Handle[] | undefined;
  /** Room for the home timelines that a gateway keeps in memory, in megabytes; 0: none. */
  readonly timelineMemoryMb: number;
  /** The most of it that posts take. */
  readonly postsMemoryMb: number;
  /** Where pictures are kept; undefined: nowhere. May have a password, so it is never shown. */
  readonly media: StoreAddress | undefined;
  /** Stands in links to pictures instead of `publicUrl`. */
  readonly mediaUrl: string | undefined;
  /** Pictures of unknown posts that one sweep may delete. */
  readonly sweepMax: number | undefined;
  /** Port for metrics and health alone. */
  readonly metricsPort: number | undefined;
}

/** Paths of keys and certificates for NATS. */
export interface NatsFiles {
  readonly nkeyFile?: string;
  readonly caFile?: string;
  readonly certFile?: string;
  readonly keyFile?: string;
}

/** A setting has a value that cannot be used. The message names the setting and says what is allowed. */
export class ConfigError extends Error {
  readonly code = 'CONFIG_INVALID';
  override readonly name = 'ConfigError';
}

/** Settings as text, by their name. */
type Texts = Partial<Record<SettingName, string | undefined>>;

/**
 * `interactive`: somebody watches standard error, so it should show little. `defaults`: of a command that has its own.
 * @throws {ConfigError}
 */
export function readConfig(
  flags: Texts = {},
  environment: NodeJS.ProcessEnv = process.env,
  interactive = process.stderr.isTTY,
  defaults: Texts = {},
): Config {
  const given = (name: SettingName) => flags[name] ?? fromEnvironment(environment, name);
  const textOf = (name: SettingName) => given(name) ?? defaults[name];

  function refuse(name: SettingName, problem: string): never {
    const { flag, environment: variable }: Setting = settings[name];
    throw new ConfigError(`${flags[name] === undefined || flag === undefined ? variable : `--${flag}`}: ${problem}`);
  }

  function read<Value>(name: SettingName, parse: (text: string) => Value): Value | undefined {
    const text = textOf(name);
    try {
      return text === undefined ? undefined : parse(text);
    } catch (cause) {
      return refuse(name, (cause as Error).message);
    }
  }

  const config: Config = {
    dataDirectory: read('data', parsePath) ?? resolve('data'),
    dataDirectoryGiven: textOf('data') !== undefined,
    roles: read('roles', parseRoles) ?? roles,
    cores: read('cores', parseCores),
    logEngine: read('log', parseLogEngine) ?? 'lmdb',
    logReplicas: read('replicas', parseReplicas) ?? 1,
    eventStoreDbUrl: read('eventStoreDb', parseEventStoreDbUrl),
    host: read('host', parseHost) ?? '127.0.0.1',
    port: read('port', parsePort) ?? 8080,
    databaseUrl: read('database', (text) => completeDatabaseAddress(parseDatabaseUrl(text), environment)),
    databaseConnections: read('databaseConnections', parseDatabaseConnections),
    natsUrl: read('nats', parseNatsUrls),
    natsFiles: onlyGiven({
      nkeyFile: read('natsNkey', parsePath),
      caFile: read('natsCa', parsePath),
      certFile: read('natsCert', parsePath),
      keyFile: read('natsKey', parsePath),
    }),
    space: read('space', parseSpace),
    logLevel: read('logLevel', parseLogLevel) ?? (interactive ? 'warn' : 'info'),
    name: read('name', parseNodeName) ?? machineName(),
    operators: read('operators', parseHandles) ?? [],
    label: read('label', parseLabel) ?? 'run',
    trustedProxies: read('trustProxy', parseProxies) ?? [],
    oidc: read('oidc', parseProviderAddress),
    pushServices: read('pushServices', (text) => text.split(',').map((each) => new URL(parsePublicUrl(each.trim())).origin)) ?? [],
    origins: read('origins', parseOrigins) ?? [],
    publicUrl: read('publicUrl', parsePublicUrl),
    mail: read('mail', parseMailServer),
    siteKey: read('siteKey', (text) => ({ hex: parseSiteKey(text) })),
    keepAliveMs: read('keepAlive', parseSeconds) ?? limits.keepAliveTimeoutMs,
    stopDelayMs: read('stopDelay', parseSeconds) ?? 0,
    sources: read('sources', parseOutsideSources) ?? [],
    keepDays: read('keepDays', parseDays) ?? 30,
    rates: read('rates', parseRates),
    suggested: read('suggest', parseNamedHandles),
    timelineMemoryMb: read('timelineMemory', parseMegabytes) ?? defaultTimelineMemoryMb(),
    postsMemoryMb: read('timelineMemory', parseMegabytes) ?? defaultPostsMemoryMb(),
    media: read('media', parseStoreAddress),
    mediaUrl: read('mediaUrl', parsePublicUrl),
    sweepMax: read('sweepMax', parseCount),
    metricsPort: read('metricsPort', parsePort),
  };

  // What belongs together.
  if (config.logEngine === 'jetstream' && config.natsUrl === undefined) {
    if (given('log') === undefined) refuse('nats', 'is needed: the address of the NATS servers of the cluster');
    refuse('log', 'jetstream needs NATS_URL, the address of its servers');
  }
  if (config.logEngine === 'eventstoredb' && config.eventStoreDbUrl === undefined)
    refuse('log', 'eventstoredb needs EVENTSTOREDB_URL, the address of its server');
  if ((config.natsFiles.certFile === undefined) !== (config.natsFiles.keyFile === undefined))
    refuse('natsCert', 'a certificate and its key belong together: NATS_KEY_FILE');
  // Where log and database are on servers there may be other gateways, which would not find the files of this one.
  const isOnlyGateway = config.logEngine === 'lmdb' || config.databaseUrl === undefined;
  if (!isOnlyGateway) return config;
  const { dataDirectory: directory, media = { folder: resolve(directory, 'media') }, siteKey = { directory } } = config;
  return { ...config, media, siteKey };
}

export function isSettingGiven(name: SettingName, environment: NodeJS.ProcessEnv = process.env): boolean {
  return fromEnvironment(environment, name) !== undefined;
}

function fromEnvironment(environment: NodeJS.ProcessEnv, name: SettingName): string | undefined {
  const text = environment[settings[name].environment];
  if (name === 'port' && text !== undefined && isServiceAddress(text)) return undefined;
  return text || undefined;
}

/** Kubernetes sets STARLING_PORT to it beside a Service that is called "starling". It is not our setting. */
const isServiceAddress = (text: string): boolean => /^(?:tcp|udp|sctp):\/\//.test(text);

const machineName = (): string =>
  hostname()
    .replaceAll(/[^\w.-]/g, '-')
    .slice(0, 64) || 'starling';

/** Without the entries that are undefined. */
function onlyGiven<T extends object>(values: { [K in keyof T]: T[K] | undefined }): T {
  return Object.fromEntries(Object.entries(values).filter(([, value]) => value !== undefined)) as T;
}

/** The variables that say where programs are. */
export function readProgramSearch(environment: NodeJS.ProcessEnv = process.env): NodeJS.ProcessEnv {
  return Object.fromEntries(['PATH', 'STARLING_NATS_SERVER', 'STARLING_POSTGRES_BIN'].map((name) => [name, environment[name]]));
}

/** What else begins like a setting: variables for programs, examples and tests, and those that Kubernetes sets beside a Service called "starling…". */
const otherVariables = [
  /^STARLING_(?:NATS_SERVER|POSTGRES_BIN|URL|SEEDS?|SOAK_MINUTES|OPERATIONS|TEST_DATA|LAB_FOLDER)$/,
  /_(?:SERVICE_HOST|SERVICE_PORT(?:_\w+)?|PORT_\d+_(?:TCP|UDP|SCTP)(?:_\w+)?)$/,
];

/** Names of variables that somebody may take for settings. */
export function unknownVariables(environment: NodeJS.ProcessEnv = process.env): readonly string[] {
  const known = new Set<string>(Object.values(settings).map((setting) => setting.environment));
  return Object.entries(environment).flatMap(([name, text]) => {
    const isOurs = !name.startsWith('STARLING_') || known.has(name) || otherVariables.some((others) => others.test(name));
    return isOurs || !text || isServiceAddress(text) ? [] : [name];
  });
}

/** The environment without the settings that are not in `names`. `unused`: those of them that have a value. */
export function narrowEnvironment(
  names: readonly SettingName[],
  environment: NodeJS.ProcessEnv = process.env,
): { readonly environment: NodeJS.ProcessEnv; readonly unused: readonly string[] } {
  const kept = new Set<string>(names.map((name) => settings[name].environment));
  const others = new Set<string>(
    Object.values(settings).flatMap((setting) => (kept.has(setting.environment) ? [] : [setting.environment])),
  );
  const unknown = new Set(unknownVariables(environment));
  // Those of PostgreSQL's own tools complete DATABASE_URL.
  const isOfDatabase = (name: string) => /^PG[A-Z]+$/.test(name) && !kept.has(settings.database.environment);
  return {
    environment: Object.fromEntries(
      Object.entries(environment).filter(([name]) => !others.has(name) && !unknown.has(name) && !isOfDatabase(name)),
    ),
    unused: [...others].filter((name) => environment[name]),
  };
}

/** Colours and moving bars, unless the user wants none (https://no-color.org) or nobody watches. */
export function readTerminalPreferences(environment: NodeJS.ProcessEnv = process.env): {
  readonly color: boolean;
  readonly motion: boolean;
} {
  const dumb = environment['TERM'] === 'dumb';
  return { color: !environment['NO_COLOR'] && !dumb, motion: !dumb && !environment['CI'] };
}
