import type { LoadPlan } from '../load.ts';
import type { Testbed } from '../testbed.ts';
import type { HttpServer } from './server.ts';
import type { Side, Work } from './sides.ts';

export type Requests = Pick<LoadPlan, 'tokens' | 'bodies' | 'expect' | 'path'> &
  Partial<Pick<LoadPlan, 'port' | 'connections' | 'ratePerSecond'>>;

/** A load that cycles through the users. By default, priming sends one request for each of them. */
export function httpSide(testbed: Testbed, server: HttpServer, requests: Requests, primeRequests = requests.tokens.length): Side {
  const plan = { port: server.port, connections: testbed.sizes.connections, ...requests };
  let from = 0;

  async function send(limit: Pick<LoadPlan, 'forMs' | 'requestsMax'>): Promise<Work> {
    const { total } = await testbed.load({ ...plan, ...limit, from });
    from += total.operations;
    return total;
  }
  return {
    server,
    async prime() {
      if (primeRequests > 0) await send({ forMs: testbed.sizes.primeMsMax, requestsMax: primeRequests });
    },
    run: (forMs) => send({ forMs }),
  };
}
