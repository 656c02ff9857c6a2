import type { Clock } from '../platform/clock.ts';
import type { Logger } from '../platform/logger.ts';

/** Pause between two lines about the same outage. */
const linePauseMs = 1_000;

/** What a gateway cannot do without. */
export type Part = 'read models' | 'event log';

/**
 * Writes down that requests found a part of the system unavailable: the first at once, then one line a second with how many there were. An outage of some
 * seconds would otherwise write thousands.
 */
export function createOutageLog({ clock, logger }: { clock: Clock; logger: Logger }): (part: Part, error: Error) => void {
  const outages = new Map<Part, { requests: number; error: string }>();

  async function write(part: Part, outage: { requests: number; error: string }): Promise<void> {
    while (outage.requests > 0) {
      logger.warn({ ...outage }, `requests found the ${part} unavailable`);
      outage.requests = 0;
      await clock.sleep(linePauseMs);
    }
    outages.delete(part);
  }

  return (part, { message }) => {
    const known = outages.get(part);
    const outage = known ?? { requests: 0, error: message };
    outage.requests += 1;
    outage.error = message;
    if (known !== undefined) return;
    outages.set(part, outage);
    void write(part, outage);
  };
}
