import { resolve } from 'node:path';
import type { Handle } from '../platform/handle.ts';
import { parseOrigin, parsePublicUrl } from './addresses/origin.ts';
import { parseTrustedProxies } from './addresses/trusted-proxies.ts';
import { limits } from './limits.ts';
import { logLevels } from '../platform/logger.ts';
import { parseDatabaseAddress } from './addresses/database.ts';
import { logEngines, roles } from './settings.ts';
import { handleMeantBy } from '../text/handles.ts';
import { parseUrl } from '../text/parse-url.ts';

// How the text of a setting becomes its value. Each throws an error whose message ends the sentence "SETTING: …".
// No message repeats an address: it may have a password.

export function parsePath(text: string): string {
  if (text.trim() === '' || text.includes('\0')) throw new Error('a path is wanted');
  return resolve(text);
}

export function parsePort(text: string): number {
  const port = /^\d{1,5}$/.test(text) ? Number(text) : Number.NaN;
  if (port <= 65_535) return port;
  throw new Error(`"${text}" is not a port: a whole number from 0 (any free one) to 65535 is`);
}

/** Whole seconds as milliseconds. */
export function parseSeconds(text: string): number {
  if (/^\d{1,4}$/.test(text) && Number(text) <= 3_600) return Number(text) * 1_000;
  throw new Error(`"${text}" is not a time: whole seconds from 0 to 3600 are`);
}

export function parseMegabytes(text: string): number {
  if (/^\d{1,6}$/.test(text)) return Number(text);
  throw new Error(`"${text}" is not a number of megabytes: 0 to 999999 are`);
}

export function parseDays(text: string): number {
  if (/^\d{1,4}$/.test(text) && Number(text) > 0) return Number(text);
  throw new Error(`"${text}" is not a number of days: 1 to 9999 are`);
}

export function parseHost(text: string): string {
  if (/^[A-Za-z0-9.:%_-]{1,253}$/.test(text)) return text;
  throw new Error(`"${text}" is not an address to listen on: a name or an IP address is, such as 127.0.0.1, ::1 or 0.0.0.0`);
}

export function parseLabel(text: string): string {
  if (/^[^\p{C}]{1,100}$/u.test(text)) return text;
  throw new Error('1 to 100 printable characters are wanted');
}

export function parseSpace(text: string): string {
  if (/^[A-Za-z0-9_-]{1,64}$/.test(text)) return text;
  throw new Error(`"${text}" is no name of a space: 1 to 64 of A-Z a-z 0-9 _ - are`);
}

export function parseReplicas(text: string): number {
  if (/^[135]$/.test(text)) return Number(text);
  throw new Error(`"${text}" is not a number of copies: 1, 3 or 5 are`);
}

export function parseDatabaseConnections(text: string): number {
  if (/^\d{1,4}$/.test(text) && Number(text) >= limits.databaseConnectionsMin) return Number(text);
  throw new Error(`"${text}" is not a number of connections: whole numbers from ${limits.databaseConnectionsMin} on are`);
}

export const parseLogLevel = oneOf(logLevels, 'a level');
export const parseLogEngine = oneOf(logEngines, 'an event log');

export function parseRoles(text: string): (typeof roles)[number][] {
  const parseRole = oneOf(roles, 'a role', ', with commas between');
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
  throw new Error(`"${text}" is no name for a node: 1 to 64 letters, digits, dots, hyphens and underscores are`);
}

export function parseHandles(text: string): Handle[] | 'everybody' {
  if (text.trim() === '*') return 'everybody';
  return parseNamedHandles(text);
}

export function parseNamedHandles(text: string): Handle[] {
  return parseList(text).map((typed) => {
    const handle = handleMeantBy(typed);
    if (handle === undefined) throw new Error(`"${typed}" is not a handle: ada is, and several with commas between`);
    return handle as Handle;
  });
}

export const parseEventStoreDbUrl = addressWith(
  /^esdb(\+discover)?:$/,
  'not the address of an EventStoreDB: esdb://USER:PASSWORD@HOST:2113 is the form',
);
const parseNatsUrl = addressWith(
  /^(nats|tls):$/,
  'not the address of a NATS server: nats://HOST:4222 or tls://USER:PASSWORD@HOST:4222 is the form, several with commas between',
);

export function parseNatsUrls(text: string): string[] {
  return parseList(text).map(parseNatsUrl);
}

function parseList(text: string): string[] {
  return text.split(',').map((entry) => entry.trim());
}

function oneOf<Value extends string>(values: readonly Value[], what: string, more = ''): (text: string) => Value {
  return (text) => {
    const found = values.find((value) => value === text);
    if (found !== undefined) return found;
    throw new Error(`"${text}" is not ${what}: ${values.join(', ')} are${more}`);
  };
}

function addressWith(protocol: RegExp, problem: string): (text: string) => string {
  return (text) => {
    if (protocol.test(parseUrl(text)?.protocol ?? '')) return text;
    throw new Error(problem);
  };
}

export function parseCores(text: string): number {
  if (/^[1-9]\d{0,3}$/.test(text)) return Number(text);
  throw new Error(`"${text}" is not a number of cores: whole numbers from 1 on are`);
}

export function parseCount(text: string): number {
  if (!/^\d{1,9}$/.test(text)) throw new TypeError(`"${text}" is not a whole number`);
  return Number(text);
}
