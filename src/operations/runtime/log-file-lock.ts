import type { EventLog } from '../../events/event-log.ts';
import type { Node } from '../../node/node.ts';
import type { OperationContext } from './context.ts';

// A backup copies the files that an erasure replaces. Only the process that owns an embedded log runs either, so the lock is in memory.
// The later operation waits instead of failing, because both usually run unattended. `backup/cluster-lock.ts` does the same for an external log.

type Kind = 'backup' | 'erasure';

const queues = new WeakMap<EventLog, { readonly kind: Kind }[]>();
const pollMs = 100;

function runAs(kind: Kind, other: Kind) {
  return async <T>(
    { log, clock }: Pick<Node, 'log' | 'clock'>,
    { signal, report }: OperationContext,
    work: () => Promise<T>,
  ): Promise<T> => {
    const [queue, entry] = [queues.get(log) ?? [], { kind }];
    queues.set(log, queue);
    queue.push(entry);
    try {
      while (queue.slice(0, queue.indexOf(entry)).some((earlier) => earlier.kind === other)) {
        report({ phase: `waiting for the running ${other}`, done: 0, total: 0, unit: 'jobs' });
        await clock.sleep(pollMs, signal);
        signal.throwIfAborted();
      }
      return await work();
    } finally {
      queue.splice(queue.indexOf(entry), 1);
    }
  };
}

export const withoutBackups = runAs('erasure', 'backup');
export const withoutErasure = runAs('backup', 'erasure');
