import type { NetworkServices } from '../../network/model/context.ts';
import { firstNumericId } from '../../events/numeric-ids.ts';

// Mastodon's status ids are milliseconds shifted left by 16 bits, so clients such as Mastodon.py paginate by date with ids that they
// compute. Starling's ids count up from 10^17, which corresponds to 9 May 2018. An id far outside the range of this log's ids is therefore
// treated as a timestamp.

/** Smaller numbers, such as 0 and 1, just mean "from the start". */
const earliestTime = Date.UTC(1971, 0);
/** Positions below this are treated as ids without checking the log. Read as times, they span less than five hours. */
const unambiguousPositionMax = 2n ** 40n;

/** The time that a pagination id stands for, in milliseconds since the epoch. Undefined for Starling's own ids. */
export async function parseTimeId(id: string | undefined, services: NetworkServices): Promise<number | undefined> {
  if (id === undefined || !/^\d{1,18}$/.test(id)) return undefined;
  if (BigInt(id) >= firstNumericId && BigInt(id) < firstNumericId + unambiguousPositionMax) return undefined;
  const position = services.numericIds.parse(id);
  // Allow twice the end of the log, because the end may have been read from a lagging server.
  if (position && position.commit <= 2 * ((await services.logTail())?.commit ?? 0)) return undefined;
  const time = Number(BigInt(id) >> 16n);
  return time >= earliestTime && time <= services.clock.now() ? time : undefined;
}
