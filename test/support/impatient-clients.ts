import { Agent, request } from 'node:http';

export interface LoadOptions {
  /** JSON of a GraphQL request. */
  readonly body: string;
  readonly perSecond: number;
  readonly forMs: number;
  /** A client disconnects after waiting this long, and does not retry. */
  readonly timeoutMs: number;
}

export interface Outcomes {
  readonly answered: number;
  readonly refused: number;
  readonly gaveUp: number;
}

/** Generates open-loop load: requests are sent at a fixed rate, whether or not earlier ones have completed. */
export async function sendImpatiently(url: string, { body, perSecond, forMs, timeoutMs }: LoadOptions): Promise<Outcomes> {
  const agent = new Agent({ keepAlive: true, scheduling: 'lifo' });
  const counts = { answered: 0, refused: 0, gaveUp: 0 };
  const headers = { 'content-type': 'application/json', 'content-length': Buffer.byteLength(body) };

  const sendOne = () =>
    new Promise<void>((resolve) => {
      const outgoing = request(url, { agent, method: 'POST', headers }, (response) => {
        response.resume().once('end', () => {
          clearTimeout(timer);
          counts[response.statusCode === 200 ? 'answered' : 'refused'] += 1;
          resolve();
        });
      });
      const timer = setTimeout(() => outgoing.destroy(), timeoutMs);
      outgoing.once('error', () => {
        clearTimeout(timer);
        counts.gaveUp += 1;
        resolve();
      });
      outgoing.end(body);
    });

  const startedAt = performance.now();
  const sent: Promise<void>[] = [];
  for (let elapsed = 0; elapsed < forMs; elapsed = performance.now() - startedAt) {
    while (sent.length < (elapsed / 1_000) * perSecond) sent.push(sendOne());
    await new Promise((resolve) => setTimeout(resolve, 1));
  }
  await Promise.all(sent);
  agent.destroy();
  return counts;
}
