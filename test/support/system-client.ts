import { gql, gqlResponse, register } from './graphql-client.ts';
import type { WholeSystem } from './whole-system.ts';

export const password = 'correct horse battery';

/** Shorthands for a system that a test file starts later. Requests alternate between its two gateways. */
export function clientOf(system: () => WholeSystem) {
  let requests = 0;
  const url = (): string => system().urls[requests++ % 2]!;

  /** `call` is a mutation with its arguments. Returns the payload, whose `outcome` is `ok` or an error code. */
  async function mutate(call: string, token?: string, fields = '') {
    const { data, errors } = await gqlResponse(url(), `mutation { result: ${call} { ${fields} userErrors { code } } }`, {}, token);
    return { ...data?.result, outcome: errors[0]?.extensions?.code ?? data.result.userErrors[0]?.code ?? 'ok' };
  }

  const job = (name: Parameters<WholeSystem['runOperation']>[0]['job'], given: Record<string, unknown> = {}) =>
    system().runOperation({ job: name, arguments: given }, { signal: new AbortController().signal, report: () => undefined });
  const logIn = async (handle: string): Promise<string> =>
    (await mutate(`login(${input({ handle, password })})`, undefined, 'token')).token;

  return {
    url,
    mutate,
    job,
    logIn,
    outcome: async (call: string, token?: string): Promise<string> => (await mutate(call, token)).outcome,
    query: (document: string, token?: string) => gql(url(), document, {}, token),
    sql: (text: string, ...values: unknown[]) => system().node.readSide!.database.query<Record<string, unknown>>({ text, values }),
    signUp: async (handle: string): Promise<string> => (await register(url(), handle, password)).token,
    /** Uses the command line, as an operator's handle requires. Returns a session token. */
    async createUser(handle: string): Promise<string> {
      await job('create-user', { handle, password });
      return logIn(handle);
    },
  };
}

/** The `input` argument of a mutation, as GraphQL source. */
export function input(fields: object): string {
  const entries = Object.entries(fields).map(([name, value]) => `${name}: ${JSON.stringify(value)}`);
  return `input: { ${entries.join(', ')} }`;
}
