// Calls every query and mutation with each role, and compares the outcome with the "Access" and "Errors" lines of its description.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { commonErrorCodes, errorCodesIn, operations, type Operation } from '../../../scripts/reference/schema.ts';
import { gql, gqlResponse, register } from '../../support/graphql-client.ts';
import { startSmtpServer } from '../../support/smtp-server.ts';
import { startWholeSystem, type WholeSystem } from '../../support/whole-system.ts';
import { createUserToken, ensureUser, gqlAs, serverKey } from '../../support/server-api.ts';
import { deniedOperations } from './denied-operations.ts';
import { codesIn, documentFor } from './minimal-operation.ts';

const roles = ['visitor', 'member', 'moderator', 'operator', 'user token', 'server', 'acting server'] as const;
type Role = (typeof roles)[number];

const allowedRoles: Readonly<Record<string, readonly Role[]>> = {
  anyone: roles,
  'logged-in users': ['member', 'moderator', 'operator', 'user token', 'acting server'],
  'logged-in users and server keys': roles.filter((role) => role !== 'visitor'),
  'moderators, operators and server keys': ['moderator', 'operator', 'server'],
  'moderators and operators': ['moderator', 'operator'],
  operators: ['operator'],
  'operators and server keys': ['operator', 'server', 'acting server'],
  'server keys': ['server', 'acting server'],
  'suspended users': [],
};

const password = 'correct horse battery';
let system: WholeSystem;
let smtp: Awaited<ReturnType<typeof startSmtpServer>>;
let url: string;
let postId: string;

beforeAll(async () => {
  smtp = await startSmtpServer();
  system = await startWholeSystem({ ...smtp.settings, operators: 'operator', serverKeys: serverKey });
  [url] = system.urls;
  const job = { job: 'create-user', arguments: { handle: 'operator', password } } as const;
  await system.runOperation(job, { signal: new AbortController().signal, report: () => undefined });
  await register(url, 'member', password);
  await register(url, 'moderator', password);
  await gql(url, 'mutation { setModerator(input: { handle: "moderator", moderator: true }) { position } }', {}, await logIn('operator'));
  await gql(url, 'mutation { setChannelCreators(creators: EVERYONE) { __typename } }', {}, serverKey);
  for (const externalId of ['user token', 'acting server']) await ensureUser(url, externalId);
  const { token } = await register(url, 'other', password);
  postId = (await gql(url, 'mutation { createPost(input: { text: "Hello" }) { post { id } } }', {}, token)).createPost.post.id;
});
afterAll(async () => {
  await system?.stop();
  await smtp?.stop();
});

async function logIn(role: Role): Promise<string | undefined> {
  if (role === 'visitor') return undefined;
  if (role === 'server' || role === 'acting server') return serverKey;
  if (role === 'user token') return (await createUserToken(url, role)).token;
  return (await gql(url, `mutation { login(input: { handle: "${role}", password: "${password}" }) { token } }`)).login.token;
}

/** The arguments refer to another user and to that user's post, which many mutations reject. */
async function call(operation: Operation, role: Role, token: string | undefined): Promise<string[]> {
  // These arguments are validated before the caller's access is checked.
  const document = documentFor(operation, postId)
    .replace('address: "other"', 'address: "other@example.org"')
    .replace('newPassword: "other"', `newPassword: "${password}"`);
  const response = await (role === 'acting server' ? gqlAs(url, role, document) : gqlResponse(url, document, {}, token));
  expect(response.status, document).toBe(200);
  return codesIn(response);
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
    const codes = await call(operation, role, token);
    const isAllowed = !codes.includes('UNAUTHENTICATED') && !codes.includes('FORBIDDEN');
    if (deniedOperations[role]?.includes(operation.field.name)) expect.soft(codes, name).toEqual(['FORBIDDEN']);
    else expect.soft(isAllowed, `${name} returned [${codes.join()}]`).toBe(allowedRoles[access.split('.')[0]!]!.includes(role));
    expect.soft([...commonErrorCodes, ...errorCodesIn(errors)], name).toEqual(expect.arrayContaining(codes));
    expect.soft(codes, name).not.toContain('INTERNAL');
    if (name.startsWith('Mutation.logout')) token = await logIn(role);
  }
});
