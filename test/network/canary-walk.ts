import type { FastifyInstance } from 'fastify';
import {
  buildSchema,
  getNamedType,
  isAbstractType,
  isEnumType,
  isObjectType,
  isRequiredArgument,
  type GraphQLArgument,
  type GraphQLField,
  type GraphQLNamedType,
} from 'graphql';
import { compilation } from '../../src/gateway/graphql/compiled-operations.ts';
import { subscribe } from 'node:diagnostics_channel';
import { writeFile } from 'node:fs/promises';
import { get as httpGet, type IncomingMessage } from 'node:http';
import { join } from 'node:path';
import { readSchemaText } from '../../src/api/graphql/schema-text.ts';
import { gqlResponse } from '../support/graphql-client.ts';
import { tempDir } from '../support/temp-dir.ts';
import { readZip } from '../support/zip.ts';

// Crawls every readable GraphQL field and GET route. Both are discovered at run time, so new ones are covered automatically.

/**
 * Values for arguments, keyed by `field.argument` or `argument`, and for paths, keyed by `segment/:name` or `:name`. `others` is the
 * fallback.
 */
export type Values = Readonly<Record<string, readonly (string | number | boolean)[]>>;

/** Asks for each built-in feed with each source. The default period covers everything that a test writes. */
export function feedValues(sources: readonly string[]): Values {
  return {
    'feed.name': ['top', 'for-you'],
    'feed.period': [],
    'feed.includeChannels': [true],
    'feed.source': ['home: true', 'tag: "moth"', 'user: "ada"', ...sources].map((source) => `{ ${source} }`),
  };
}

const usualValues: Values = {
  'likedBy.emoji': ['❤️'],
  'revertPreview.manager': ['ada', 'ben'],
  'revertPreview.since': [new Date(0).toISOString()],
};

const schema = buildSchema(readSchemaText());

/** Large enough for everything that the crawl should find, and small enough for nested pages to pass the complexity limit. */
const pageSize = 7;

const routes = new Set<string>();
/** The method and path of every declared route. */
export const declaredRoutes = new Set<string>();
subscribe('fastify.initialization', (message) => {
  (message as { fastify: FastifyInstance }).fastify.addHook('onRoute', ({ method, url }) => {
    if (method.includes('GET')) routes.add(url);
    for (const each of [method].flat()) declaredRoutes.add(`${each} ${url}`);
  });
});

/** Call this before starting a system. Test files share this module, and the routes depend on the settings. */
export function forgetRoutes(): void {
  routes.clear();
  declaredRoutes.clear();
}

/**
 * Almost every path leads to these types. They are expanded fully only under the root field `below`. Elsewhere, only scalars and `near` are
 * selected.
 */
const hubs: Readonly<Record<string, { readonly below: string; readonly near: string }>> = {
  Post: { below: 'post', near: 'media { url description } inReplyTo { id text }' },
  User: { below: 'user', near: '' },
  Channel: { below: 'channel', near: '' },
};

/** Returns one selection for each path through the schema from each root field. */
export function fieldsOf(root: 'Query' | 'Subscription', values: Values): string[] {
  return selectionsFrom(schema.getType(root)!, [], values);
}

function selectionsFrom(type: GraphQLNamedType, path: readonly string[], values: Values, isWhole = false): string[] {
  if (isAbstractType(type))
    return schema
      .getPossibleTypes(type)
      .flatMap((each) => selectionsFrom(each, path, values).map((selection) => `... on ${each.name} { ${selection} }`));
  if (!isObjectType(type)) return [];
  const [leaves, selections] = [[], []] as [string[], string[]];
  const hub = hubs[type.name];
  const isEnd = hub ? !isWhole : path.includes(type.name) || path.length > 6;
  for (const field of Object.values(type.getFields())) {
    const next = getNamedType(field.type);
    const calls = callsOf(field, values);
    const isLeaf = !isObjectType(next) && !isAbstractType(next);
    // Omit `position`, because every node start appends to the log.
    if (next.name === 'PageInfo') leaves.push(`${field.name} { hasNextPage hasPreviousPage startCursor endCursor }`);
    else if (isLeaf) (path.length === 0 || calls.length > 1 ? selections : leaves).push(...calls);
    else if (!isEnd) {
      const further = selectionsFrom(next, [...path, type.name], values, path.length === 0 && hubs[next.name]?.below === field.name);
      selections.push(...calls.flatMap((call) => further.map((selection) => `${call} { ${selection} }`)));
    }
  }
  if (path.length === 0) return selections;
  const [first = '', ...others] = selections;
  return [`__typename ${leaves.join(' ')} ${hub?.near ?? ''} ${first}`, ...others];
}

function callsOf({ name, args }: GraphQLField<unknown, unknown>, values: Values): string[] {
  const choicesOf = (argument: GraphQLArgument): string[] => {
    const type = getNamedType(argument.type);
    const known = values[`${name}.${argument.name}`] ?? usualValues[`${name}.${argument.name}`] ?? values[argument.name];
    const all = isEnumType(type) && known?.length !== 0 ? type.getValues().map((value) => value.name) : known?.map(toArgument);
    const given = all?.map((value) => `${argument.name}: ${value}`);
    if (!isRequiredArgument(argument)) return ['', ...(given ?? [])];
    return given ?? values['others']!.map((value) => `${argument.name}: "${value}"`);
  };
  // Cover both read paths: `first` is served from memory, and `last` from PostgreSQL.
  const ends = args.flatMap((each) => (each.name === 'first' || each.name === 'last' ? `${each.name}: ${pageSize}` : []));
  return cartesianProduct([...args.map(choicesOf), ends.length > 0 ? ends : ['']], ' ')
    .filter((given) => !isRedundant(given))
    .map((given) => (given.trim() === '' ? name : `${name}(${given.trim()})`));
}

/** A string in braces is an input object. */
const toArgument = (value: Values[string][number]): string => (/^\{.*\}$/.test(String(value)) ? String(value) : JSON.stringify(value));

/** `kinds` overrides the arguments that add kinds of notification, and each of those would double the number of requests. */
const isRedundant = (given: string): boolean => /\bkinds:/.test(given) && /\b(include\w+|groupThreads):/.test(given);

/** The paths of all GET routes, except streams and static assets. */
export function pathsOf(values: Values, search: string): string[] {
  const fill = (segment: string, at: number, all: string[]) => {
    const [, before, name] = /^(.*?)(:\w+|\*)/.exec(segment) ?? [];
    if (name === undefined) return [segment];
    const known = values[`${all[at - 1]}/${name}`] ?? values[name] ?? values['others']!;
    return known.map((value) => `${before}${value}`);
  };
  const paths = [...routes]
    .filter((route) => !/\/streaming|\.(js|css|woff2|png)$/.test(route))
    .flatMap((route) => cartesianProduct(route.split('/').map(fill), '/'));
  return paths.flatMap((path) => (/search|statuses$|\/user$/.test(path) ? [path, `${path}?${search}`] : path));
}

function cartesianProduct([first = [''], ...rest]: readonly string[][], separator: string): string[] {
  return rest.reduce((prefixes, choices) => prefixes.flatMap((start) => choices.map((choice) => `${start}${separator}${choice}`)), first);
}

const usuallyCompiledAfter = compilation.after;

/**
 * Maps each request, which is a GraphQL field or a URL path, to its response. The queries are compiled at once, so that each reader gets the
 * JSON that was rendered for the readers before.
 */
export async function walk(url: string, token: string | undefined, requests: readonly string[]): Promise<Map<string, string>> {
  const responses = new Map<string, string>();
  const pending = new Set(requests).values();
  const work = async () => {
    for (const request of pending) responses.set(request, await (request.startsWith('/') ? get : query)(url, request, token));
  };
  compilation.after = 0;
  await Promise.all(Array.from({ length: 6 }, work)).finally(() => (compilation.after = usuallyCompiledAfter));
  return responses;
}

async function query(url: string, field: string, token: string | undefined): Promise<string> {
  const { data, errors } = await gqlResponse(url, `{ ${field} }`, {}, token);
  const unexpected = errors.find(({ path, extensions }) => path === undefined || extensions?.code === 'INTERNAL');
  if (unexpected) throw new Error(`${field}: ${unexpected.message}`);
  return JSON.stringify({ data, errors });
}

async function get(url: string, path: string, token: string | undefined): Promise<string> {
  const headers = { accept: '*/*', 'user-agent': 'node', ...(token && { authorization: `Bearer ${token}` }) };
  // `fetch` would use more CPU to send a request than the server uses to handle it.
  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    httpGet(`${url}${path}`, { headers }, resolve).on('error', reject);
  });
  const [status, body] = [response.statusCode!, Buffer.concat(await response.toArray())];
  if (status === 429 || status === 500) throw new Error(`${path}: ${status}`);
  if (response.headers['content-type'] !== 'application/zip') return `${status} ${body.toString()}`;
  const archive = join(await tempDir('walk'), 'export.zip');
  await writeFile(archive, body);
  return readZip(archive);
}
