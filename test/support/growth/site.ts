import assert from 'node:assert/strict';
import { readConfig } from '../../../src/config/config.ts';
import { positionParameter } from '../../../src/events/position.ts';
import { outboundBlock } from '../../../src/network/instance/outbound/gate.ts';
import { freePorts } from '../../../src/operations/cluster/free-ports.ts';
import { runNode } from '../../../src/operations/run-node.ts';
import { systemStreamsOf } from '../../../src/operations/runtime/system-streams.ts';
import { silentLogger } from '../../../src/platform/logger.ts';
import { directWrites } from '../direct-writes.ts';
import { gql, type AnyData } from '../graphql-client.ts';
import { eventually } from '../wait-for.ts';
import { schema } from './operations.ts';

export const serverKey = 'the-server-key-of-the-growth-test';

/** A node that can restart on the same data, with clients for its users. */
export class Site {
  /** The number of items in each collection. */
  size = 0;
  /** Requests refer to these ids as `<name>`. */
  readonly ids: Record<string, string> = {};
  /** By handle. */
  readonly tokens = new Map<string, string>();
  readonly #data: string;
  #port: string | undefined;
  #running: Awaited<ReturnType<typeof runNode>> | undefined;

  constructor(data: string) {
    this.#data = data;
  }

  get running() {
    return this.#running!;
  }

  get database() {
    return this.#running!.node.readSide!.database;
  }

  get direct() {
    return directWrites(this.#running!.node);
  }

  /**
   * Starts the new site with outbound traffic blocked. It can reach no other server, and the retries of its deliveries would be measured
   * together with a request.
   */
  async start(): Promise<void> {
    await this.restart({ caches: true });
    await outboundBlock.change(systemStreamsOf(this.#running!.node), () => [{ type: 'OutboundBlocked' }]);
    await this.restart({ caches: true });
  }

  /** Without `caches`, every request reaches PostgreSQL. With them, the site also federates. */
  async restart({ caches }: { readonly caches: boolean }): Promise<void> {
    await this.stop();
    const port = (this.#port ??= String((await freePorts(1))[0]));
    const publicUrl = `http://127.0.0.1:${port}`;
    const settings = { data: this.#data, port, publicUrl, rates: 'off', operators: 'root', internetAccess: 'none' };
    const mode = caches ? { timelineMemory: '256', federation: 'true', federationOrigins: publicUrl } : { timelineMemory: '0' };
    const config = readConfig({ ...settings, ...mode }, { STARLING_SERVER_KEYS: serverKey }, false);
    this.#running = await runNode(config, config.roles, silentLogger);
  }

  async stop(): Promise<void> {
    await this.#running?.stop();
    this.#running = undefined;
  }

  async caughtUp(): Promise<void> {
    const { log, readSide } = this.#running!.node;
    const names = readSide!.projections.map(({ name }) => name);
    if (!(await readSide!.caughtUp.waitFor(names, (await log.tail())!.position, 120_000)))
      throw new Error('the read models did not catch up with the log');
  }

  /** Waits until federation has read the whole log, because its statements would be measured too. */
  async settled(): Promise<void> {
    const tail = (await this.#running!.node.log.tail())!.position;
    const text = 'select from starling.federation_checkpoints where log_id = $1 and place >= $2';
    const hasRead = async () => (await this.database.query({ text, values: [tail.logId, positionParameter(tail)] })).length > 0;
    await eventually(hasRead, 'federation has read the log', 300_000, 40);
  }

  /** Creates an account without a password, which would be slow to hash. Returns its handle. */
  async signUp(handle = `newcomer${this.tokens.size}`): Promise<string> {
    const document = `mutation ($id: ID!, $handle: String) {
      ensureUser(input: { externalId: $id, handle: $handle }) { created } createUserToken(input: { externalId: $id }) { token } }`;
    this.tokens.set(handle, (await gql(this.#running!.node.url!, document, { id: handle, handle }, serverKey)).createUserToken.token);
    return handle;
  }

  async createOperator(): Promise<void> {
    const account = { handle: 'root', password: 'correct horse battery' };
    await this.#running!.runOperation(
      { job: 'create-user', arguments: account },
      { signal: new AbortController().signal, report: () => undefined },
    );
    this.tokens.set('root', (await this.mutate('root', 'login', account, 'token')).token);
  }

  query(user: string, document: string, variables?: object): Promise<AnyData> {
    return gql(this.#running!.node.url!, this.withIds(document), variables, this.tokens.get(user));
  }

  /** @throws if the mutation is rejected. */
  async mutate(user: string, name: string, input: object, selection = ''): Promise<AnyData> {
    const document = `mutation ($input: ${inputTypeOf(name)}) { it: ${name}(input: $input) { ${selection} userErrors { code } } }`;
    const { it } = await this.query(user, document, { input: JSON.parse(this.withIds(JSON.stringify(input))) });
    if (it.userErrors.length > 0) throw new Error(`${name} by ${user}: ${it.userErrors[0].code}`);
    return it;
  }

  async post(user: string, input: object = {}): Promise<string> {
    return (await this.mutate(user, 'createPost', { text: 'Hello', ...input }, 'post { id }')).post.id;
  }

  /** Returns the JSON response and the link to the next page. */
  async get(user: string, path: string, limit?: number): Promise<{ readonly body: AnyData; readonly next: string | undefined }> {
    const url = new URL(this.withIds(path), this.#running!.node.url);
    if (limit !== undefined) url.searchParams.set('limit', String(limit));
    const response = await fetch(url, { headers: { authorization: `Bearer ${this.tokens.get(user)}` } });
    if (!response.ok) throw new Error(`${url.pathname}: ${await response.text()}`);
    const next = /<([^>]+)>; rel="next"/.exec(response.headers.get('link') ?? '')?.[1];
    return { body: await response.json(), next: next && new URL(next, url).href };
  }

  withIds(text: string): string {
    return text.replaceAll(/<([\w.]+)>/g, (_, name: string) => this.ids[name] ?? assert.fail(`there is no id for <${name}>`));
  }
}

const inputTypeOf = (mutation: string): string => String(schema.getMutationType()!.getFields()[mutation]!.args[0]!.type);
