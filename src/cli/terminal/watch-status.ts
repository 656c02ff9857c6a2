import { NodeEvents } from '../../network/monitoring/dashboard/node-events.ts';
import type { CommandContext } from '../command.ts';
import { section } from './arguments.ts';
import type { Terminal } from './terminal.ts';
import type { NodeStatus } from '../../node/findings/cluster.ts';

const refreshMs = 750;
const eventsShown = 8;

/** Moves the cursor to the upper left corner, and clears what is below. */
const clear = '\u001B[H\u001B[J';

/** Redraws the output of `show` until the user interrupts it. Returns the last exit code. */
export async function watchStatus(
  { terminal, clock, interrupts: { signal } }: CommandContext,
  show: (terminal: Terminal, onNodes: (nodes: readonly NodeStatus[]) => void) => Promise<number>,
): Promise<number> {
  let nodes: readonly NodeStatus[] | undefined;
  let nodeEvents: NodeEvents | undefined;
  let exitCode = 0;
  while (!signal.aborted) {
    const lines: string[] = [];
    try {
      exitCode = await show({ ...terminal, print: (line) => void lines.push(line) }, (found) => (nodes = found));
    } catch (error) {
      // Keep watching after an error, because users often kill nodes to watch the failover.
      if (signal.aborted) return exitCode;
      lines.push(error instanceof Error ? error.message : String(error));
      exitCode = 1;
    }
    if (nodeEvents === undefined && nodes !== undefined) nodeEvents = new NodeEvents(clock, () => (nodes ?? []).map(toWatchedNode));
    nodeEvents?.poll();
    const latest = nodeEvents?.latest.slice(0, eventsShown) ?? [];
    if (latest.length > 0)
      lines.push(
        ...section(
          'Recent events',
          latest.map(({ at, text }) => [timeOf(at), text]),
        ),
      );
    terminal.print(`${terminal.motion ? clear : ''}${lines.join('\n')}`);
    await clock.sleep(refreshMs, signal);
  }
  return exitCode;
}

const toWatchedNode = ({ shards, lastSeenAt, ...node }: NodeStatus) => ({
  ...node,
  lastSeenAt: Date.parse(lastSeenAt),
  shards: { length: shards },
});
const timeOf = (at: number): string => new Date(at).toTimeString().slice(0, 8);
