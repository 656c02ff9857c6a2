// Calls every query and mutation with each role, and compares the outcome with the "Access" and "Errors" lines of its description.
import { getNamedType, isEnumType, isInputObjectType, isLeafType, isListType, isNonNullType, isObjectType } from 'graphql';
import type { GraphQLArgument, GraphQLInputField, GraphQLInputType } from 'graphql';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { commonErrorCodes, errorCodesIn, operations } from '../../../scripts/reference/schema.ts';
import type { Operation } from '../../../scripts/reference/schema.ts';
import { gql, gqlResponse, register } from '../../support/graphql-client.ts';
import { startWholeSystem } from '../../support/whole-system.ts';
import type { WholeSystem } from '../../support/whole-system.ts';

const roles = ['visitor', 'member', 'moderator', 'operator'] as const;
type Role = (typeof roles)[number];

const allowedRoles: Readonly<Record<string, readonly Role[]>> = {
  anyone: roles,
  'logged-in users': ['member', 'moderator', 'operator'],
  'moderators and operators': ['moderator', 'operator'],
  operators: ['operator'],
  'server keys': [],
  'suspended users': [],
};

const password = 'correct horse battery';
let system: WholeSystem;
let url: string;
let postId: string;

beforeAll(async () => {
  system = await startWholeSystem({ operators: 'operator' });
  [url] = system.urls;
  const job = { job: 'create-user', arguments: { handle: 'operator', password } } as const;
  await system.runJob(job, { signal: new AbortController().signal, report: () => undefined });
  await register(url, 'member', password);
  await register(url, 'moderator', password);
  await gql(url, 'mutation { setModerator(input: { handle: "moderator", moderator: true }) { position } }', {}, await logIn('operator'));
  const { token } = await register(url, 'other', password);
  postId = (await gql(url, 'mutation { createPost(input: { text: "Hello" }) { post { id } } }', {}, token)).createPost.post.id;
});
afterAll(() => system?.stop());

async function logIn(role: Role): Promise<string | undefined> {
  if (role === 'visitor') return undefined;
  return (await gql(url, `mutation { login(input: { handle: "${role}", password: "${password}" }) { token } }`)).login.token;
}

/** Writes the required arguments. They refer to another user and to that user's post, which many mutations reject. */
function argumentsOf(inputs: readonly (GraphQLArgument | GraphQLInputField)[]): string {
  return inputs
    .filter(({ type }) => isNonNullType(type))
    .map(({ name, type }) => `${name}: ${literalOf(type)}`)
    .join(', ');
}

function literalOf(type: GraphQLInputType): string {
  if (isNonNullType(type)) return literalOf(type.ofType);
  if (isListType(type)) return '[]';
  if (isEnumType(type)) return type.getValues()[0]!.name;
  if (isInputObjectType(type)) return `{ ${argumentsOf(Object.values(type.getFields()))} }`;
  return { Int: '1', Float: '0', Boolean: 'false', ID: `"${postId}"` }[type.name] ?? '"other"';
}

async function call({ root, field }: Operation, token: string | undefined): Promise<string[]> {
  const type = getNamedType(field.type);
  const selection = isLeafType(type)
    ? ''
    : isObjectType(type) && 'userErrors' in type.getFields()
      ? '{ userErrors { code } }'
      : '{ __typename }';
  const args = argumentsOf(field.args);
  const document = `${root.name.toLowerCase()} { result: ${field.name}${args && `(${args})`} ${selection} }`;
  const { status, data, errors } = await gqlResponse<{ result: { userErrors?: { code: string }[] } | null }>(url, document, {}, token);
  expect(status, document).toBe(200);
  return [...errors.map(({ extensions }) => String(extensions?.code)), ...(data?.result?.userErrors ?? []).map(({ code }) => code)];
}

/** A block would hide the post from later calls, and deleting the account ends the test. */
const calledLast = ['Mutation.block', 'Mutation.deleteAccount'];

test.each(roles)('queries and mutations have the documented access and errors for the role %s', async (role) => {
  const ordered = operations
    .filter(({ root }) => root.name !== 'Subscription')
    .toSorted((a, b) => calledLast.indexOf(a.name) - calledLast.indexOf(b.name));
  let token = await logIn(role);
  for (const operation of ordered) {
    const { name, access, errors } = operation;
    const codes = await call(operation, token);
    const isAllowed = !codes.includes('UNAUTHENTICATED') && !codes.includes('FORBIDDEN');
    expect.soft(isAllowed, `${name} returned [${codes.join()}]`).toBe(allowedRoles[access.split('.')[0]!]!.includes(role));
    expect.soft([...commonErrorCodes, ...errorCodesIn(errors)], name).toEqual(expect.arrayContaining(codes));
    expect.soft(codes, name).not.toContain('INTERNAL');
    if (name.startsWith('Mutation.logout')) token = await logIn(role);
  }
});
