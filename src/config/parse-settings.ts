import { resolve } from 'node:path';
import type { Handle } from '../platform/handle.ts';
import { parseOrigin, parsePublicUrl } from './addresses/origin.ts';
import { parseTrustedProxies } from './addresses/trusted-proxies.ts';
import { limits } from './limits.ts';
import { logLevels } from '../platform/logger.ts';
import { parseDatabaseAddress } from './addresses/database.ts';
import { logEngines, roles } from './settings.ts';
import { normalizeHandle } from '../text/handles.ts';
import { parseUrl } from '../text/parse-url.ts';

// Parsers for setting values. The caller prefixes each error message with the setting's name. No message repeats a server URL, because it
// may contain a password.

export function parsePath(text: string): string {
  if (text.trim() === '' || text.includes('\0')) throw new Error('expected a path');
  return resolve(text);
}

export function parsePort(text: string): number {
  const port = /^\d{1,5}$/.test(text) ? Number(text) : Number.NaN;
  if (port <= 65_535) return port;
  throw new Error(`"${text}" is not a port: use a number from 1 to 65535, or 0 for any free port`);
}

/** Parses whole seconds and returns milliseconds. */
export function parseSeconds(text: string): number {
  if (/^\d{1,4}$/.test(text) && Number(text) <= 3_600) return Number(text) * 1_000;
  throw new Error(`"${text}" is not a number of seconds from 0 to 3600`);
}

export function parseMegabytes(text: string): number {
  if (/^\d{1,6}$/.test(text)) return Number(text);
  throw new Error(`"${text}" is not a number of megabytes from 0 to 999999`);
}

export function parseBudgetMegabytes(text: string): number {
  if (/^\d{1,6}$/.test(text) && Number(text) >= 1) return Number(text);
  throw new Error(`"${text}" is not a number of megabytes from 1 to 999999`);
}

/** Images are served from the cache, so it must hold those of a few pages. */
export function parseCacheMegabytes(text: string): number {
  if (/^\d{1,6}$/.test(text) && Number(text) >= 64) return Number(text);
  throw new Error(`"${text}" is not a number of megabytes from 64 to 999999`);
}

export function parseQuotaMegabytes(text: string): number {
  if (/^\d{1,8}$/.test(text) && Number(text) > 0) return Number(text);
  throw new Error(`"${text}" is not a number of megabytes from 1 to 99999999; omit the setting for no limit`);
}

export function parseDays(text: string): number {
  if (/^\d{1,4}$/.test(text) && Number(text) > 0) return Number(text);
  throw new Error(`"${text}" is not a number of days from 1 to 9999`);
}

export function parseHost(text: string): string {
  if (/^[A-Za-z0-9.:%_-]{1,253}$/.test(text)) return text;
  throw new Error(`"${text}" is not a host name or an IP address, such as 127.0.0.1, ::1 or 0.0.0.0`);
}

export function parseLabel(text: string): string {
  if (/^[^\p{C}]{1,100}$/u.test(text)) return text;
  throw new Error('expected 1 to 100 printable characters');
}

export function parseSpace(text: string): string {
  if (/^[A-Za-z0-9_-]{1,64}$/.test(text)) return text;
  throw new Error(`"${text}" is not a valid space name: use 1 to 64 letters, digits, hyphens and underscores`);
}

export function parseReplicas(text: string): number {
  if (/^[135]$/.test(text)) return Number(text);
  throw new Error(`"${text}" is not a valid number of replicas: use 1, 3 or 5`);
}

/** Parses `sync_interval` of nats-server into milliseconds, with 0 for `always`. */
export function parseSyncInterval(text: string): number {
  if (text.toLowerCase() === 'always') return 0;
  const unitMs: Record<string, number> = { ms: 1, s: 1_000, m: 60_000, h: 3_600_000 };
  const part = /(\d+(?:\.\d+)?)(ms|s|m|h)/g;
  const ms = [...text.matchAll(part)].reduce((sum, [, amount, unit]) => sum + Number(amount) * unitMs[unit!]!, 0);
  if (text.replace(part, '') === '' && ms > 0 && ms <= limits.natsSyncIntervalMsMax) return ms;
  throw new Error(`"${text}" is not a valid sync interval: use always, or a duration of up to 24h, such as 10s or 2m`);
}

export function parseDatabaseConnections(text: string): number {
  if (/^\d{1,4}$/.test(text) && Number(text) >= limits.databaseConnectionsMin) return Number(text);
  throw new Error(`"${text}" is not a valid number of connections: use ${limits.databaseConnectionsMin} or more`);
}

export const parseLogLevel = oneOf(logLevels, 'a log level');
export const parseLogEngine = oneOf(logEngines, 'an event log engine');

export function parseRoles(text: string): (typeof roles)[number][] {
  const parseRole = oneOf(roles, 'a role', ', or several separated by commas');
  const chosen = parseList(text).map(parseRole);
  return roles.filter((role) => chosen.includes(role));
}

export function parseProxies(text: string): string[] {
  const proxies = parseList(text);
  parseTrustedProxies(proxies);
  return proxies;
}

export function parseOrigins(text: string): string[] {
  return parseList(text).map(parseOrigin);
}

export { parsePublicUrl };

export function parseDatabaseUrl(text: string): string {
  parseDatabaseAddress(text);
  return text;
}

export function parseNodeName(text: string): string {
  if (/^[\w.-]{1,64}$/.test(text)) return text;
  throw new Error(`"${text}" is not a valid node name: use 1 to 64 letters, digits, dots, hyphens and underscores`);
}

export function parseHandles(text: string): Handle[] | 'everybody' {
  if (text.trim() === '*') return 'everybody';
  return parseNamedHandles(text);
}

export function parseNamedHandles(text: string): Handle[] {
  return parseList(text).map((entry) => {
    const handle = normalizeHandle(entry);
    if (handle === undefined) throw new Error(`"${entry}" is not a handle: use a comma-separated list, such as ada,ben`);
    return handle as Handle;
  });
}

export const parseEventStoreDbUrl = urlParser(
  /^(esdb|kurrentdb)(\+discover)?:$/,
  'expected an EventStoreDB URL: esdb://USER:PASSWORD@HOST:2113',
);
const parseNatsUrl = urlParser(/^(nats|tls):$/, 'expected comma-separated NATS URLs: nats://HOST:4222 or tls://USER:PASSWORD@HOST:4222');

export function parseNatsUrls(text: string): string[] {
  return parseList(text).map(parseNatsUrl);
}

export function parseList(text: string): string[] {
  return text.split(',').map((entry) => entry.trim());
}

export function oneOf<Value extends string>(values: readonly Value[], what: string, suffix = ''): (text: string) => Value {
  return (text) => {
    const found = values.find((value) => value === text);
    if (found !== undefined) return found;
    throw new Error(`"${text}" is not ${what}: use one of ${values.join(', ')}${suffix}`);
  };
}

function urlParser(protocol: RegExp, problem: string): (text: string) => string {
  return (text) => {
    if (protocol.test(parseUrl(text)?.protocol ?? '')) return text;
    throw new Error(problem);
  };
}

export function parseCores(text: string): number {
  if (/^[1-9]\d{0,3}$/.test(text)) return Number(text);
  throw new Error(`"${text}" is not a valid number of cores: use 1 or more`);
}

export function parseSwitch(text: string): boolean {
  if (/^(?:true|1|on|yes)$/i.test(text)) return true;
  if (/^(?:false|0|off|no)$/i.test(text)) return false;
  throw new Error(`"${text}" is not valid: use true or false`);
}

export function parseCount(text: string): number {
  if (!/^\d{1,9}$/.test(text)) throw new TypeError(`"${text}" is not a whole number`);
  return Number(text);
}

/** The message never quotes a key, because it is logged. */
export function parseServerKeys(text: string): string[] {
  const keys = text.split(',').map((key) => key.trim());
  const invalid = keys.findIndex((key) => key.length < limits.serverKeyLengthMin || !/^[\x21-\x7e]{1,200}$/.test(key));
  if (invalid < 0) return keys;
  throw new Error(
    `key ${invalid + 1} must have ${limits.serverKeyLengthMin} to 200 ASCII characters without spaces: generate one with "openssl rand -hex 32"`,
  );
}
