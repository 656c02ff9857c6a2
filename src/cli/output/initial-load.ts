import type { Node } from '../../node/node.ts';
import { describeLoad } from '../../projections/runner/statuses.ts';
import { createProgressDisplay } from '../terminal/progress.ts';
import type { Terminal } from '../terminal/terminal.ts';

const pollMs = 250;

/** Shows a progress bar for as long as this node is loading an empty read model. */
export async function showInitialLoad({ readSide, clock }: Node, terminal: Terminal, signal: AbortSignal): Promise<void> {
  const display = createProgressDisplay(terminal, clock);
  try {
    while (readSide !== undefined && !signal.aborted) {
      const progress = describeLoad(await Promise.all(readSide.running.map((projection) => projection.status())));
      if (progress === undefined) return;
      display.show(progress);
      await clock.sleep(pollMs, signal);
    }
  } finally {
    display.finish();
  }
}

/** Returns lines for a banner that is printed before the load has finished. */
export async function describeUnfinishedLoad({ readSide }: Node): Promise<string[]> {
  const statuses = await Promise.all(readSide?.running.map((projection) => projection.status()) ?? []);
  return describeLoad(statuses) ? ['The read models are still loading. Requests can fail until /readyz returns 200.'] : [];
}
