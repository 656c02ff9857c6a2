import { hostname } from 'node:os';
import { delimiter, isAbsolute, resolve } from 'node:path';
import type { SiteKeySource } from '../platform/disk/site-key-file.ts';
import type { Handle } from '../platform/handle.ts';
import { limits } from './limits.ts';
import type { LogLevel } from '../platform/logger.ts';
import { availableMemory, defaultPostsMemoryMb, defaultTimelineMemoryMb } from '../platform/machine-memory.ts';
import { completeDatabaseAddress } from './addresses/database.ts';
import { parseProviderAddress, type ProviderAddress } from './addresses/provider-address.ts';
import { parseRates, type RateSettings } from './rate-settings.ts';
import { roles, settings, type LogEngine, type Role, type Setting, type SettingName } from './settings.ts';
import { internetFeatures, parseInternetAccess, parsePrivateOrigins, type InternetFeature } from './internet-access.ts';
import { parseSiteKey } from '../platform/site-key.ts';
import { parseExternalSources, type ExternalSource } from './addresses/sources.ts';
import { parseMailServer, type MailServer } from './addresses/mail-server.ts';
import { parseStoreAddress, type StoreAddress } from './addresses/media-store.ts';
import { parseWebhookSecrets, parseWebhookUrl, webhookSecretAdvice, type WebhookSettings } from './addresses/webhook.ts';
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
  parseList,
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
  parseSyncInterval,
  parseRoles,
  parseSeconds,
  parseServerKeys,
  parseSpace,
  parseSwitch,
  parseBudgetMegabytes,
  parseCacheMegabytes,
  parseQuotaMegabytes,
} from './parse-settings.ts';
import { findFederationObstacle } from './federation.ts';
import { parseBackupAddress } from './addresses/backup-location.ts';

/** The parsed settings. Only this file reads the environment. */
export interface Config {
  /** The settings that a flag, a variable or an option has set, as opposed to a default. */
  readonly stated: readonly SettingName[];
  /** Absolute path. */
  readonly dataDirectory: string;
  /** False if `dataDirectory` is the default. A node that stores no files then uses a temporary directory. */
  readonly dataDirectoryGiven: boolean;
  readonly roles: readonly Role[];
  /** If this is undefined, `starling start` detects the number of cores, and other commands run in one process. */
  readonly cores: number | undefined;
  readonly logEngine: LogEngine;
  /** The number of replicas of a JetStream log. If this is undefined, a new log gets three on a NATS cluster, and otherwise one. */
  readonly logReplicas: number | undefined;
  /** 0 if the NATS servers sync every write. */
  readonly natsSyncIntervalMs: number | undefined;
  /** Never log this: it may contain a password. */
  readonly eventStoreDbUrl: string | undefined;
  readonly host: string;
  /** 0 means any free port. */
  readonly port: number;
  /** An external PostgreSQL server to use instead of the embedded one. Never log this: it may contain a password. */
  readonly databaseUrl: string | undefined;
  /** The maximum number of connections from this node to PostgreSQL, if the operator has set it. */
  readonly databaseConnections: number | undefined;
  /** The NATS servers to use instead of the in-process transport. Never log this: it may contain a password. */
  readonly natsUrl: readonly string[] | undefined;
  readonly natsFiles: NatsFiles;
  /** Separates systems that share NATS or EventStoreDB servers. Defaults to the id of an embedded log, or else to `starling`. */
  readonly space: string | undefined;
  readonly logLevel: LogLevel;
  /** The node's display name. */
  readonly name: string;
  /** The accounts that have the operator role. `everybody` makes the operations dashboard public, but gives nobody the role. */
  readonly operators: readonly Handle[] | 'everybody';
  /** The `operators` of an earlier start, if this one has none. Nobody can sign up with them. */
  readonly formerOperators?: readonly Handle[];
  /** Never log these. */
  readonly serverKeys: readonly string[];
  /** Whether Starling serves only another product, and nothing to anonymous clients. */
  readonly backendOnly: boolean;
  /** The name of this run in the statistics. */
  readonly label: string;
  /** The IP addresses and networks of the reverse proxies whose X-Forwarded-For header is trusted. */
  readonly trustedProxies: readonly string[];
  /** The identity provider. Never log this: it contains a secret. */
  readonly oidc: ProviderAddress | undefined;
  /** The origins that CORS allows. `*` allows all. */
  readonly origins: readonly string[];
  readonly pushServices: readonly string[];
  readonly previewOrigins: readonly string[];
  readonly federation: boolean;
  readonly federationOrigins: readonly string[];
  readonly federationBudgetMb: number;
  readonly remoteContentDays: number;
  readonly remoteMediaCacheMb: number;
  readonly internetAccess: readonly InternetFeature[];
  /** The site's public URL, without a trailing slash. Defaults to the address that the gateway listens on. */
  readonly publicUrl: string | undefined;
  readonly mail: MailServer | undefined;
  /** Never log this: it contains secrets. */
  readonly webhook: WebhookSettings | undefined;
  /** Undefined in a cluster without STARLING_SITE_KEY. Never log this. */
  readonly siteKey: SiteKeySource | undefined;
  /** How long an idle HTTP connection stays open. */
  readonly keepAliveMs: number;
  /** How long a stopping gateway continues to serve after it starts reporting that it is not ready. */
  readonly stopDelayMs: number;
  /** The external streams that trackers can follow. */
  readonly sources: readonly ExternalSource[];
  /** The retention period for messages from external streams. */
  readonly keepDays: number;
  /** The hourly rate limits per account, if the operator has set them. */
  readonly rates: RateSettings | 'off' | undefined;
  /** The accounts to suggest to new users. */
  readonly suggested: readonly Handle[] | undefined;
  /** The memory budget for in-memory timelines. 0 disables them. */
  readonly timelineMemoryMb: number;
  /** The part of `timelineMemoryMb` that posts can use. */
  readonly postsMemoryMb: number;
  /** The media store. Uploads are disabled without one. Never log this: it may contain a secret. */
  readonly media: StoreAddress | undefined;
  /** The location of the continuous backup. Never log this: it may contain a secret. */
  readonly backupTo: StoreAddress | undefined;
  /** The retention period of the continuous backup. */
  readonly backupDays: number;
  /** Replaces `publicUrl` in image URLs. */
  readonly mediaUrl: string | undefined;
  /** Where to look for ffmpeg. Undefined if video and audio are off. */
  readonly ffmpeg: readonly string[] | undefined;
  /** The absolute path of the extension module. */
  readonly extension: string | undefined;
  /** How many images that belong to unknown posts one cleanup run can delete. */
  readonly sweepMax: number | undefined;
  /** Undefined means no limit. */
  readonly storageQuotaMb: number | undefined;
  /** A separate port that serves only metrics and health checks. */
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

/** The value that ends a setting which the site remembers. */
export const none = 'none';

/** The unparsed values, by setting name. */
export type RawSettings = Partial<Record<SettingName, string | undefined>>;

/**
 * Reads the settings. Flags override the environment, which overrides the command's own `defaults`. If `interactive` is true, the default
 * log level is quieter.
 * @throws {ConfigError}
 */
export function readConfig(
  flags: RawSettings = {},
  environment: NodeJS.ProcessEnv = process.env,
  interactive = process.stderr.isTTY,
  defaults: RawSettings = {},
): Config {
  const given = (name: SettingName) => flags[name] ?? fromEnvironment(environment, name);
  const textOf = (name: SettingName) => given(name) ?? defaults[name];

  function reject(name: SettingName, problem: string): never {
    const { flag, environment: variable }: Setting = settings[name];
    throw new ConfigError(`${flags[name] === undefined || flag === undefined ? variable : `--${flag}`}: ${problem}`);
  }

  function read<Value>(name: SettingName, parse: (text: string) => Value): Value | undefined {
    const text = textOf(name);
    try {
      return text === undefined ? undefined : parse(text);
    } catch (cause) {
      return reject(name, (cause as Error).message);
    }
  }

  const readUnlessNone: typeof read = (name, parse) => (textOf(name) === none ? undefined : read(name, parse));

  function readFfmpegPaths(): string[] | undefined {
    if (textOf('ffmpeg') === 'off') return undefined;
    const path = read('ffmpeg', parsePath);
    const folders = environment['PATH']?.split(delimiter).filter(isAbsolute);
    if (path) return [path];
    return availableMemory() < limits.videoMemoryBytesMin ? undefined : folders?.map((folder) => resolve(folder, 'ffmpeg'));
  }

  function readWebhook(): WebhookSettings | undefined {
    const url = read('webhookUrl', parseWebhookUrl);
    if (url === undefined) return undefined;
    const keys =
      read('webhookSecret', parseWebhookSecrets) ?? reject('webhookSecret', `a webhook requires this setting; ${webhookSecretAdvice}`);
    return { url, keys, types: textOf('webhookTypes') === 'all' ? undefined : read('webhookTypes', parseList) };
  }

  const config: Config = {
    stated: (Object.keys(settings) as SettingName[]).filter((name) => given(name) !== undefined),
    dataDirectory: read('data', parsePath) ?? resolve('data'),
    dataDirectoryGiven: textOf('data') !== undefined,
    roles: read('roles', parseRoles) ?? roles,
    cores: read('cores', parseCores),
    logEngine: read('log', parseLogEngine) ?? 'lmdb',
    logReplicas: read('replicas', parseReplicas),
    natsSyncIntervalMs: read('natsSyncInterval', parseSyncInterval),
    eventStoreDbUrl: read('eventStoreDb', parseEventStoreDbUrl),
    host: read('host', parseHost) ?? '127.0.0.1',
    port: read('port', parsePort) ?? 8080,
    databaseUrl: readUnlessNone('database', (text) => completeDatabaseAddress(parseDatabaseUrl(text), environment)),
    databaseConnections: read('databaseConnections', parseDatabaseConnections),
    natsUrl: read('nats', parseNatsUrls),
    natsFiles: omitUndefined({
      nkeyFile: read('natsNkey', parsePath),
      caFile: read('natsCa', parsePath),
      certFile: read('natsCert', parsePath),
      keyFile: read('natsKey', parsePath),
    }),
    space: read('space', parseSpace),
    logLevel: read('logLevel', parseLogLevel) ?? (interactive ? 'warn' : 'info'),
    name: read('name', parseNodeName) ?? machineName(),
    operators: read('operators', parseHandles) ?? [],
    serverKeys: read('serverKeys', parseServerKeys) ?? [],
    backendOnly: read('backendOnly', parseSwitch) ?? false,
    label: read('label', parseLabel) ?? 'run',
    trustedProxies: read('trustProxy', parseProxies) ?? [],
    oidc: read('oidc', parseProviderAddress),
    pushServices: read('pushServices', parsePrivateOrigins) ?? [],
    previewOrigins: read('previewOrigins', parsePrivateOrigins) ?? [],
    federation: read('federation', parseSwitch) ?? false,
    federationOrigins: read('federationOrigins', parsePrivateOrigins) ?? [],
    federationBudgetMb: read('federationBudget', parseBudgetMegabytes) ?? 256,
    remoteContentDays: read('remoteContentDays', parseDays) ?? 90,
    remoteMediaCacheMb: read('remoteMediaCache', parseCacheMegabytes) ?? 1_024,
    internetAccess: read('internetAccess', parseInternetAccess) ?? internetFeatures,
    origins: read('origins', parseOrigins) ?? [],
    publicUrl: read('publicUrl', parsePublicUrl),
    mail: read('mail', parseMailServer),
    webhook: readWebhook(),
    siteKey: readUnlessNone('siteKey', (text) => ({ hex: parseSiteKey(text) })),
    keepAliveMs: read('keepAlive', parseSeconds) ?? limits.keepAliveTimeoutMs,
    stopDelayMs: read('stopDelay', parseSeconds) ?? 0,
    sources: read('sources', parseExternalSources) ?? [],
    keepDays: read('keepDays', parseDays) ?? 30,
    rates: read('rates', parseRates),
    suggested: read('suggest', parseNamedHandles),
    timelineMemoryMb: read('timelineMemory', parseMegabytes) ?? defaultTimelineMemoryMb(),
    postsMemoryMb: read('timelineMemory', parseMegabytes) ?? defaultPostsMemoryMb(),
    media: readUnlessNone('media', parseStoreAddress),
    backupTo: readUnlessNone('backupTo', parseBackupAddress),
    backupDays: read('backupDays', parseDays) ?? 7,
    ffmpeg: readFfmpegPaths(),
    mediaUrl: read('mediaUrl', parsePublicUrl),
    extension: read('extension', parsePath),
    storageQuotaMb: read('storageQuota', parseQuotaMegabytes),
    sweepMax: read('sweepMax', parseCount),
    metricsPort: read('metricsPort', parsePort),
  };

  // Validate the settings that depend on each other.
  if (config.logEngine === 'jetstream' && config.natsUrl === undefined) {
    if (given('log') === undefined) reject('nats', "this setting is required: set it to the URLs of the cluster's NATS servers");
    reject('log', 'jetstream requires NATS_URL to be set');
  }
  if (config.logEngine === 'eventstoredb' && config.eventStoreDbUrl === undefined)
    reject('log', 'eventstoredb requires EVENTSTOREDB_URL to be set');
  if ((config.natsFiles.certFile === undefined) !== (config.natsFiles.keyFile === undefined))
    reject('natsCert', 'this setting and NATS_KEY_FILE must be set together');
  const obstacle = config.federation && findFederationObstacle(config);
  if (obstacle) reject('federation', obstacle);
  // If both the log and the database are external, there may be other gateways, which could not read this gateway's files.
  const isOnlyGateway = config.logEngine === 'lmdb' || config.databaseUrl === undefined;
  if (!isOnlyGateway) return config;
  const { dataDirectory: directory, media = { folder: resolve(directory, 'media') }, siteKey = { directory } } = config;
  return { ...config, media, siteKey };
}

export function isSettingGiven(name: SettingName, environment: NodeJS.ProcessEnv = process.env): boolean {
  return (fromEnvironment(environment, name) ?? none) !== none;
}

function fromEnvironment(environment: NodeJS.ProcessEnv, name: SettingName): string | undefined {
  // A shell keeps the carriage return of a file with Windows line endings.
  const text = environment[settings[name].environment]?.trim();
  if (name === 'port' && text !== undefined && isServiceAddress(text)) return undefined;
  return text || undefined;
}

/** Kubernetes sets STARLING_PORT to such a URL if a Service is named "starling". That value is not meant as a setting. */
const isServiceAddress = (text: string): boolean => /^(?:tcp|udp|sctp):\/\//.test(text);

const machineName = (): string =>
  hostname()
    .replaceAll(/[^\w.-]/g, '-')
    .slice(0, 64) || 'starling';

function omitUndefined<T extends object>(values: { [K in keyof T]: T[K] | undefined }): T {
  return Object.fromEntries(Object.entries(values).filter(([, value]) => value !== undefined)) as T;
}

/** Returns the variables that are used to locate executables. */
export function readProgramSearch(environment: NodeJS.ProcessEnv = process.env): NodeJS.ProcessEnv {
  return Object.fromEntries(['PATH', 'STARLING_NATS_SERVER', 'STARLING_POSTGRES_BIN'].map((name) => [name, environment[name]?.trim()]));
}

/**
 * Variables that look like settings but are not: those for executables, examples and tests, and those that Kubernetes sets for a Service
 * named "starling…".
 */
const otherVariables = [
  /^STARLING_(?:NATS_SERVER|POSTGRES_BIN|URL|SEEDS?|SOAK_MINUTES|OPERATIONS|TEST_DATA|LAB_FOLDER)$/,
  /_(?:SERVICE_HOST|SERVICE_PORT(?:_\w+)?|PORT_\d+_(?:TCP|UDP|SCTP)(?:_\w+)?)$/,
];

/** Returns the STARLING_ variables that are set but not recognized, which are probably typos. */
export function unknownVariables(environment: NodeJS.ProcessEnv = process.env): readonly string[] {
  const known = new Set<string>(Object.values(settings).map((setting) => setting.environment));
  return Object.entries(environment).flatMap(([name, text]) => {
    const isRecognized = !name.startsWith('STARLING_') || known.has(name) || otherVariables.some((others) => others.test(name));
    return isRecognized || !text || isServiceAddress(text) ? [] : [name];
  });
}

/** Removes all settings except `names` from the environment. `unused` lists the removed settings that had a value. */
export function narrowEnvironment(
  names: readonly SettingName[],
  environment: NodeJS.ProcessEnv = process.env,
): { readonly environment: NodeJS.ProcessEnv; readonly unused: readonly string[] } {
  const allowed = new Set<string>(names.map((name) => settings[name].environment));
  const others = new Set<string>(
    Object.values(settings).flatMap((setting) => (allowed.has(setting.environment) ? [] : [setting.environment])),
  );
  const unknown = new Set(unknownVariables(environment));
  // libpq's variables count as part of DATABASE_URL.
  const isUnusedLibpqVariable = (name: string) => /^PG[A-Z]+$/.test(name) && !allowed.has(settings.database.environment);
  return {
    environment: Object.fromEntries(
      Object.entries(environment).filter(([name]) => !others.has(name) && !unknown.has(name) && !isUnusedLibpqVariable(name)),
    ),
    unused: [...others].filter((name) => environment[name]),
  };
}

/** Disables colors on request (https://no-color.org), animation in CI, and both on a dumb terminal. */
export function readTerminalPreferences(environment: NodeJS.ProcessEnv = process.env): {
  readonly color: boolean;
  readonly motion: boolean;
} {
  const dumb = environment['TERM'] === 'dumb';
  return { color: !environment['NO_COLOR'] && !dumb, motion: !dumb && !environment['CI'] };
}
