import { createReadStream } from 'node:fs';
import { createInterface } from 'node:readline';
import { Distribution, type Latency } from '../src/operations/load/distribution.ts';
import type { PushRecord } from '../src/operations/verify/records.ts';

/**
 * Computes the latency from each post to its last subscriber from the clients' records. Only posts created between `from` and `to` count.
 */
export async function delaysToLastSubscriber(files: readonly string[], { from, to }: { from: Date; to: Date }): Promise<Latency> {
  const longest = new Map<string, number>();
  for (const file of files)
    for await (const line of createInterface({ input: createReadStream(file) })) {
      const record = JSON.parse(line) as Partial<Extract<PushRecord, { postId: string }>>;
      const { postId, createdAt, delayMs } = record;
      if (postId === undefined || createdAt === undefined || delayMs === undefined) continue;
      const at = new Date(createdAt);
      if (at >= from && at <= to) longest.set(postId, Math.max(delayMs, longest.get(postId) ?? 0));
    }
  const delays = new Distribution();
  for (const delay of longest.values()) delays.record(delay);
  return delays.toJSON();
}
