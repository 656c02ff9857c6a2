import { LRUCache } from 'lru-cache';
import { limits } from '../../config/limits.ts';
import type { Tracer } from '../../platform/tracing/tracer.ts';
import type { TracedCommit } from '../../transport/traced-commits.ts';
import type { ProjectionName } from '../projection.ts';

// Adds a projection's batch to the trace of every request that has a commit in it. A commit arrives through the log and its trace context
// through the transport, in either order, so the span is recorded when both are known.

/** How many batches to remember for trace contexts that arrive after their commit was applied. */
const recentBatchesMax = 256;

interface Batch {
  readonly projection: ProjectionName;
  readonly first: number;
  readonly last: number;
  readonly size: number;
  readonly startedAt: number;
  readonly endedAt: number;
}

export class BatchTracing {
  readonly #tracer: Tracer;
  readonly #traceparents = new LRUCache<number, string>({ max: limits.tracingCommitsMax });
  readonly #recent: Batch[] = [];

  constructor(tracer: Tracer) {
    this.#tracer = tracer;
  }

  addCommit(traced: TracedCommit): void {
    this.#traceparents.set(traced.commit, traced.traceparent);
    for (const batch of this.#recent) if (batch.first <= traced.commit && traced.commit <= batch.last) this.#record(batch, traced);
  }

  /** Returns a function to call once the batch has been applied. Failures are not recorded, because they are retried indefinitely. */
  startBatch(projection: ProjectionName, commits: readonly { readonly commit: number }[]): () => void {
    const startedAt = this.#tracer.now();
    return () => {
      const [first, last] = [commits[0]!.commit, commits.at(-1)!.commit];
      const batch = { projection, first, last, size: commits.length, startedAt, endedAt: this.#tracer.now() };
      if (this.#recent.push(batch) > recentBatchesMax) this.#recent.shift();
      for (const { commit } of commits) {
        const traceparent = this.#traceparents.peek(commit);
        if (traceparent !== undefined) this.#record(batch, { commit, traceparent });
      }
    };
  }

  #record({ projection, size, startedAt, endedAt }: Batch, { commit, traceparent }: TracedCommit): void {
    const attributes = { 'starling.projection': projection, 'starling.commit': commit, 'starling.batch.commits': size };
    this.#tracer.continueTrace(`project ${projection}`, traceparent, { kind: 'consumer', attributes, startedAt })?.end(endedAt);
  }
}
