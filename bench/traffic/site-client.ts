import type { LoadPlan, Percentiles } from '../load.ts';
import type { CountingServer } from '../measure/server.ts';
import type { Side, Work } from '../measure/sides.ts';
import type { CountedRequests } from '../measure/statements.ts';
import type { Testbed } from '../testbed.ts';
import type { Mix, Requests, SiteRequest } from './requests.ts';

export interface TimedWork extends Work {
  /** Only at a fixed rate. */
  readonly latencyMs: Percentiles | undefined;
}

interface Load {
  /** Without a rate, the load saturates the server. */
  readonly ratePerSecond?: number;
  /** Ends a saturating round early. */
  readonly requestsMax?: number;
}

/** Every round opens its connections anew, which would weigh too much at a low rate. */
const lowRateConnections = 16;

/** Sends the website's requests to one server. */
export class SiteClient {
  readonly server: CountingServer;
  readonly requests: Requests;
  readonly #testbed: Testbed;
  readonly #tokens: ReadonlyMap<string, string>;

  /** `tokens` has the session tokens by handle. */
  constructor(testbed: Testbed, server: CountingServer, requests: Requests, tokens: ReadonlyMap<string, string>) {
    this.server = server;
    this.requests = requests;
    this.#testbed = testbed;
    this.#tokens = tokens;
  }

  side(mix: Mix, { ratePerSecond, requestsMax = this.#testbed.sizes.traffic.requestsPerRoundMax }: Load = {}): Side<TimedWork> {
    const pending: SiteRequest[] = [];
    return {
      server: this.server,
      run: async (forMs) => {
        const count = ratePerSecond ? Math.ceil((ratePerSecond * forMs) / 1_000) : requestsMax;
        pending.push(...this.requests.take(mix, count - pending.length));
        const work = await this.load(pending, { forMs, ...(ratePerSecond && { ratePerSecond, connections: lowRateConnections }) });
        pending.splice(0, work.operations);
        return work;
      },
    };
  }

  async load(requests: readonly SiteRequest[], plan: Pick<LoadPlan, 'forMs'> & Partial<LoadPlan>): Promise<TimedWork> {
    const { total, latencyMs } = await this.#testbed.load({
      port: this.server.port,
      connections: this.#testbed.sizes.connections,
      tokens: requests.map(({ user }) => this.#tokens.get(user.handle)!),
      bodies: requests.map(({ body }) => body),
      expect: '{"data":{',
      endings: requests.map(({ ending }) => ending),
      requestsMax: requests.length,
      ...plan,
    });
    return { ...total, latencyMs };
  }

  /** Sends one request at a time, so that no statement serves several requests. Only the projections still combine writes. */
  async countStatements(mix: Mix): Promise<CountedRequests> {
    const requests = this.requests.take(mix, this.#testbed.sizes.traffic.operations.countedRequests);
    await this.server.call('startCounting', undefined);
    for (const request of requests) {
      const body = await this.send(request);
      if (!body.endsWith(request.ending)) throw new Error(`"${request.operation}" failed: ${body}`);
    }
    await this.server.caughtUp?.();
    return { sent: requests.length, counts: await this.server.call('stopCounting', undefined) };
  }

  /** Returns the body of the response. */
  async send({ user, body }: SiteRequest): Promise<string> {
    const headers = { 'content-type': 'application/json', authorization: `Bearer ${this.#tokens.get(user.handle)!}` };
    return (await fetch(`http://127.0.0.1:${this.server.port}/graphql`, { method: 'POST', headers, body })).text();
  }
}
