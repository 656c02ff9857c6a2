import { NodeEvents } from '../../network/reporting/dashboard/node-events.ts';
import type { CommandContext } from '../command.ts';
import { section } from './arguments.ts';
import type { Terminal } from './terminal.ts';
import type { NodeStatus } from '../../operations/status/node-status.ts';

const pauseMs = 750;
const happeningsShown = 8;

/** Moves the cursor to the upper left corner, and clears what is below. */
const clear = '\u001B[H\u001B[J';

/** Shows what `show` prints again and again. Resolves with the last exit code when the user stops it. */
export async function watchStatus(
  { terminal, clock, interrupts: { signal } }: CommandContext,
  show: (terminal: Terminal, onNodes: (nodes: readonly NodeStatus[]) => void) => Promise<number>,
): Promise<number> {
  let nodes: readonly NodeStatus[] | undefined;
  let happenings: NodeEvents | undefined;
  let exitCode = 0;
  while (!signal.aborted) {
    const lines: string[] = [];
    try {
      exitCode = await show({ ...terminal, print: (line) => void lines.push(line) }, (found) => (nodes = found));
    } catch (error) {
      // Killing things is what people do while they watch.
      if (signal.aborted) return exitCode;
      lines.push(error instanceof Error ? error.message : String(error));
      exitCode = 1;
    }
    if (happenings === undefined && nodes !== undefined) happenings = new NodeEvents(clock, () => (nodes ?? []).map(watched));
    happenings?.look();
    const latest = happenings?.latest.slice(0, happeningsShown) ?? [];
    if (latest.length > 0)
      lines.push(
        ...section(
          'What happened',
          latest.map(({ at, text }) => [timeOf(at), text]),
        ),
      );
    terminal.print(`${terminal.motion ? clear : ''}${lines.join('\n')}`);
    await clock.sleep(pauseMs, signal);
  }
  return exitCode;
}

const watched = ({ shards, lastSeenAt, ...node }: NodeStatus) => ({
  ...node,
  lastSeenAt: Date.parse(lastSeenAt),
  shards: { length: shards },
});
const timeOf = (at: number): string => new Date(at).toTimeString().slice(0, 8);
