import { request, type IncomingMessage } from 'node:http';
import { text } from 'node:stream/consumers';
import { getNamedType, type GraphQLArgument } from 'graphql';
import type { AnyData } from '../../test/support/graphql-client.ts';
import { schema } from '../../test/support/growth/operations.ts';
import type { Site } from '../../test/support/growth/site.ts';
import { selectionOf } from './selections.ts';
import { measure, type Duration } from './stopwatch.ts';

export interface Timing extends Duration {
  /** A root field such as `Query.post`, or the method and path of a route. */
  readonly operation: string;
  /** Tells the requests of one operation apart. It is the same in every round, and on both sites. */
  readonly situation: string;
}

/** The server has declined a request, as opposed to failing at it. */
export class Refusal extends Error {}

/** Sends requests one at a time, and keeps the times of those that succeed. `user` is a handle, `visitor`, `server` or `server for HANDLE`. Inputs name the site's ids as `<name>`. */
export class TimedClient {
  readonly timings: Timing[] = [];
  readonly site: Site;
  readonly #counts = new Map<string, number>();

  constructor(site: Site) {
    this.site = site;
  }

  async query(user: string, field: string, selection: string, situation = ''): Promise<AnyData> {
    const { body, duration } = await this.#graphql(user, { query: `{ it: ${field}${selection} }` });
    this.#record(`Query.${field}`, `${situation} as ${user}`.trim(), duration);
    return body;
  }

  /** `input` has the fields of the argument of that name, and `others` the remaining arguments. Without that argument, `input` has them all. */
  async mutate(user: string, name: string, input: object = {}, others: object = {}): Promise<AnyData> {
    const { args, type } = schema.getMutationType()!.getFields()[name]!;
    const variables = args[0]?.name === 'input' ? { input, ...others } : input;
    const given = args.filter((each) => each.name in variables);
    const list = (format: (each: GraphQLArgument) => string) => (given.length === 0 ? '' : `(${given.map(format).join(', ')})`);
    const [declared, passed] = [list((each) => `$${each.name}: ${String(each.type)}`), list((each) => `${each.name}: $${each.name}`)];
    const query = `mutation ${declared} { it: ${name}${passed} ${selectionOf(getNamedType(type))} }`;
    const { body, duration } = await this.#graphql(user, { query, variables });
    if (body?.userErrors?.length > 0) throw new Refusal(`${name}: ${body.userErrors[0].code}`);
    this.#record(`Mutation.${name}`, `as ${user}`, duration);
    return body;
  }

  /** Sends the same input to each of the mutations in `names`, which are separated by spaces. */
  async mutateEach(user: string, names: string, input: object = {}): Promise<void> {
    for (const name of names.split(' ')) await this.mutate(user, name, input);
  }

  /** `route` is a method and a path as in the route tables, which may omit `/api/v1/` and add a query. `values` fill its parameters. */
  async call(user: string, route: string, values: readonly string[] = [], input?: object): Promise<AnyData> {
    const [method, short] = route.split(' ') as [string, string];
    const pattern = short.startsWith('/') ? short : `/api/v1/${short}`;
    const remaining = values.values();
    const { status, body, duration } = await this.#send(
      user,
      method,
      pattern.replaceAll(/(?<=\/):\w+/g, () => remaining.next().value!),
      input,
    );
    if (status >= 400) throw new (status < 500 && status !== 429 ? Refusal : Error)(`${route}: ${status} ${JSON.stringify(body)}`);
    const [path, query = ''] = pattern.split('?');
    this.#record(`${method} ${path}`, `${query} as ${user}`.trim(), duration);
    return body;
  }

  async #graphql(
    user: string,
    input: { readonly query: string; readonly variables?: object },
  ): Promise<{ body: AnyData; duration: Duration }> {
    const { body, duration } = await this.#send(user, 'POST', '/graphql', input);
    const [error] = body.errors ?? [];
    if (!error) return { body: body.data.it, duration };
    const isRefusal = ['FORBIDDEN', 'UNAUTHENTICATED', 'BAD_USER_INPUT'].includes(error.extensions?.code);
    throw new (isRefusal ? Refusal : Error)(`${/it: (\w+)/.exec(input.query)![1]}: ${error.message}`);
  }

  /** A request has ended once the projections have applied its events. */
  async #send(user: string, method: string, path: string, input?: object): Promise<{ status: number; body: AnyData; duration: Duration }> {
    const { site } = this;
    const form = input instanceof FormData ? new Response(input) : undefined;
    const payload = form ? await form.bytes() : Buffer.from(input ? site.withIds(JSON.stringify(input)) : '');
    const [holder, actingFor] = user.split(' for ') as [string, string?];
    const token = site.tokens.get(holder);
    const headers = {
      'user-agent': 'node',
      ...(token && { authorization: `Bearer ${token}` }),
      ...(actingFor && { 'starling-user': actingFor }),
      ...(input && { 'content-type': form?.headers.get('content-type') ?? 'application/json', 'content-length': payload.length }),
    };
    const url = new URL(site.withIds(path), site.running.node.url);
    const { value, ...duration } = await measure(async () => {
      const response = await new Promise<IncomingMessage>((resolve, reject) => {
        request(url, { method, headers }, resolve).on('error', reject).end(payload);
      });
      const body = await text(response);
      await site.caughtUp();
      return { response, body };
    });
    const { response, body } = value;
    return { status: response.statusCode!, body: response.headers['content-type']?.includes('json') ? JSON.parse(body) : body, duration };
  }

  #record(operation: string, situation: string, duration: Duration): void {
    const key = `${operation} ${situation}`;
    const count = this.#counts.set(key, (this.#counts.get(key) ?? 0) + 1).get(key)!;
    this.timings.push({ operation, situation: count === 1 ? situation : `${situation} (${count})`, ...duration });
  }
}
