import type { FastifyInstance } from 'fastify';
import { buildSchema, getNamedType, isAbstractType, isEnumType, isObjectType, isRequiredArgument } from 'graphql';
import type { GraphQLArgument, GraphQLField, GraphQLNamedType } from 'graphql';
import { subscribe } from 'node:diagnostics_channel';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { readSchemaText } from '../../src/api/graphql/schema-text.ts';
import { gqlAnswer } from '../support/graphql-client.ts';
import { tempDir } from '../support/temp-dir.ts';
import { readZip } from '../support/zip.ts';

// Asks everything that can be read. Fields come from the schema, and routes from the server, so new ones are asked without a word here.

/** What to put into arguments, by `field.argument` or `argument`; and into paths, by `segment/:name` or `:name`. `others` go where none are named. */
export type Values = Readonly<Record<string, readonly (string | number)[]>>;

const schema = buildSchema(readSchemaText());

/** Holds all that the walk is to find, and pages within pages are not too complex. */
const pageSize = 7;

const routes = new Set<string>();
subscribe('fastify.initialization', (message) => {
  (message as { fastify: FastifyInstance }).fastify.addHook('onRoute', ({ method, url }) => {
    if (method.includes('GET')) routes.add(url);
  });
});

/** Everything leads to these types. So all that hangs on them is asked once, below these fields, and elsewhere only what is near. */
const hubs: Readonly<Record<string, { readonly below: string; readonly near: string }>> = {
  Post: { below: 'post', near: 'media { url description } inReplyTo { id text }' },
  User: { below: 'user', near: '' },
};

/** For each field of the root, one selection for each way that leads on from it. */
export function fieldsOf(root: 'Query' | 'Subscription', values: Values): string[] {
  return waysFrom(schema.getType(root)!, [], values);
}

function waysFrom(type: GraphQLNamedType, path: readonly string[], values: Values, isWhole = false): string[] {
  if (isAbstractType(type))
    return schema.getPossibleTypes(type).flatMap((each) => waysFrom(each, path, values).map((way) => `... on ${each.name} { ${way} }`));
  if (!isObjectType(type)) return [];
  const [leaves, ways] = [[], []] as [string[], string[]];
  const hub = hubs[type.name];
  const isEnd = hub ? !isWhole : path.includes(type.name) || path.length > 6;
  for (const field of Object.values(type.getFields())) {
    const next = getNamedType(field.type);
    const calls = callsOf(field, values);
    const isLeaf = !isObjectType(next) && !isAbstractType(next);
    // Without `position`: each start of a node moves the end of the log.
    if (next.name === 'PageInfo') leaves.push(`${field.name} { hasNextPage hasPreviousPage startCursor endCursor }`);
    else if (isLeaf) (path.length === 0 || calls.length > 1 ? ways : leaves).push(...calls);
    else if (!isEnd) {
      const further = waysFrom(next, [...path, type.name], values, path.length === 0 && hubs[next.name]?.below === field.name);
      ways.push(...calls.flatMap((call) => further.map((way) => `${call} { ${way} }`)));
    }
  }
  if (path.length === 0) return ways;
  const [first = '', ...others] = ways;
  return [`__typename ${leaves.join(' ')} ${hub?.near ?? ''} ${first}`, ...others];
}

function callsOf({ name, args }: GraphQLField<unknown, unknown>, values: Values): string[] {
  const choicesOf = (argument: GraphQLArgument): string[] => {
    const type = getNamedType(argument.type);
    const known = values[`${name}.${argument.name}`] ?? values[argument.name];
    const all = isEnumType(type) ? type.getValues().map((value) => value.name) : known?.map((value) => JSON.stringify(value));
    const given = all?.map((value) => `${argument.name}: ${value}`);
    if (!isRequiredArgument(argument)) return ['', ...(given ?? [])];
    return given ?? values['others']!.map((value) => `${argument.name}: "${value}"`);
  };
  // Memory gives pages by `first`, and PostgreSQL those by `last`.
  const ends = args.flatMap((each) => (each.name === 'first' || each.name === 'last' ? `${each.name}: ${pageSize}` : []));
  return combined([...args.map(choicesOf), ends.length > 0 ? ends : ['']], ' ').map((given) =>
    given.trim() === '' ? name : `${name}(${given.trim()})`,
  );
}

/** Of all GET routes but those that never end, and built files. */
export function pathsOf(values: Values, search: string): string[] {
  const fill = (segment: string, at: number, all: string[]) => {
    const [, before, name] = /^(.*?)(:\w+|\*)/.exec(segment) ?? [];
    if (name === undefined) return [segment];
    const known = values[`${all[at - 1]}/${name}`] ?? values[name] ?? values['others']!;
    return known.map((value) => `${before}${value}`);
  };
  const paths = [...routes]
    .filter((route) => !/\/streaming|\.(js|css|woff2|png)$/.test(route))
    .flatMap((route) => combined(route.split('/').map(fill), '/'));
  return paths.flatMap((path) => (/search|statuses$|\/user$/.test(path) ? [path, `${path}?${search}`] : path));
}

function combined([first = [''], ...rest]: readonly string[][], between: string): string[] {
  return rest.reduce((begun, choices) => begun.flatMap((start) => choices.map((choice) => `${start}${between}${choice}`)), first);
}

/** The answers by their questions, which are fields or paths. */
export async function walk(url: string, token: string | undefined, questions: readonly string[]): Promise<Map<string, string>> {
  const answers = new Map<string, string>();
  const left = new Set(questions).values();
  const work = async () => {
    for (const question of left) answers.set(question, await (question.startsWith('/') ? get : query)(url, question, token));
  };
  await Promise.all(Array.from({ length: 6 }, work));
  return answers;
}

async function query(url: string, field: string, token: string | undefined): Promise<string> {
  const { data, errors } = await gqlAnswer(url, `{ ${field} }`, {}, token);
  const fault = errors.find(({ path, extensions }) => path === undefined || extensions?.code === 'INTERNAL');
  if (fault) throw new Error(`${field}: ${fault.message}`);
  return JSON.stringify({ data, errors });
}

async function get(url: string, path: string, token: string | undefined): Promise<string> {
  const response = await fetch(`${url}${path}`, { redirect: 'manual', headers: token ? { authorization: `Bearer ${token}` } : {} });
  if (response.status === 429 || response.status === 500) throw new Error(`${path}: ${response.status}`);
  if (response.headers.get('content-type') !== 'application/zip') return `${response.status} ${await response.text()}`;
  const archive = join(await tempDir('walk'), 'export.zip');
  await writeFile(archive, Buffer.from(await response.arrayBuffer()));
  return readZip(archive);
}
