import { eventually } from './wait-for.ts';

// The test runner has timers of its own, so use a manual clock's `sleepers` to check for leaked timers.
/** Resources that end on their own or belong to the test runner. */
const ignored = new Set([
  'Immediate',
  'TickObject',
  'FSReqPromise',
  'FSReqCallback',
  'CloseReq',
  'TTYWrap',
  'MessagePort',
  'RANDOMBYTESREQUEST',
]);

/** Detects leaked sockets, servers and child processes. Call this at the start of a test, and `expectNone` after closing everything. */
export function watchLeaks(): { expectNone(timeoutMs?: number): Promise<void> } {
  const before = resources();
  return {
    async expectNone(timeoutMs = 3_000) {
      await eventually(
        () => {
          const left = [...resources()].filter(([kind, count]) => count > (before.get(kind) ?? 0));
          if (left.length > 0) throw new Error(left.map(([kind, count]) => `${count - (before.get(kind) ?? 0)} more ${kind}`).join(', '));
          return true;
        },
        'nothing is left open',
        timeoutMs,
      );
    },
  };
}

function resources(): Map<string, number> {
  const counts = new Map<string, number>();
  for (const kind of process.getActiveResourcesInfo()) {
    if (!ignored.has(kind)) counts.set(kind, (counts.get(kind) ?? 0) + 1);
  }
  return counts;
}
