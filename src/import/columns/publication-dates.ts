import { normalizeName, parseBoolean } from '../../text/cells.ts';
import type { Mark, Verdict } from '../../text/row-marks.ts';
import { parseTime } from './dates.ts';

// To tell whether a row has been published, it is enough to know that its date is past. So this accepts the forms of spreadsheets, which
// are too ambiguous to date a post with.

export type DateOrder = 'day-first' | 'month-first';

export const isPublicationDateName = (column: string): boolean =>
  /^(?:published|date published|(?:publish(?:ed)?|publication|pub|approved|accepted) (?:at|on|date|time))$/.test(normalizeName(column));

/** Only a date in the past shows that a row was published. `mark` judges empty cells and flags. */
export function createPublicationMark(mark: Mark | undefined, now: number, order: DateOrder | undefined): Mark {
  return (cell): Verdict => {
    if (mark?.(cell) === 'skip') return 'skip';
    if (parseBoolean(cell)) return 'keep';
    const times = possibleTimes(cell.trim(), order).filter((time) => !Number.isNaN(time));
    // Some programs write the year 1 or the start of 1970 for "never".
    if (times.length === 0 || /^(?:0001|1970)-01-01/.test(cell.trim())) return 'unclear';
    const future = times.filter((time) => time > now + zoneOffsetMsMax);
    return future.length === 0 ? 'keep' : future.length === times.length ? 'skip' : 'unclear';
  };
}

/** A time without a zone may be local, and so up to 14 hours ahead of UTC. */
const zoneOffsetMsMax = 14 * 3_600_000;

const yearFirst = /^(\d{4})(?:\D{1,2}(\d\d?)\D{1,2}(\d\d?)(?!\d)|(\d\d)(\d\d)(?:T|$|\d{6}$))/;
const yearLast = /^(\d\d?)[/.-] ?(\d\d?)[/.-] ?(\d{4}|\d\d)\b/;
const months = 'jan feb mar apr may jun jul aug sep oct nov dec'.split(' ');

/** Returns undefined unless the date can be read in only one way. */
export function detectDateOrder(cell: string): DateOrder | undefined {
  const [, first, second] = yearLast.exec(cell.trim()) ?? [];
  return Number(first) > 12 ? 'day-first' : Number(second) > 12 ? 'month-first' : undefined;
}

/** An impossible reading is NaN. */
function possibleTimes(text: string, order: DateOrder | undefined): number[] {
  const exact = parseTime(text);
  if (!Number.isNaN(exact)) return [exact];
  // A spreadsheet saves an unformatted date as a number of days.
  if (/^\d{5}(?:[.,]\d+)?$/.test(text)) return [Date.UTC(1899, 11, 30 + Number(text.slice(0, 5)))];
  // These are microseconds or nanoseconds.
  if (/^(?:\d{16}|\d{19})$/.test(text)) return [Number(text.slice(0, 13))];
  const numbers = (form: RegExp) => form.exec(text)?.slice(1).filter(Boolean).map(Number) as [number, number, number] | undefined;
  const sorted = numbers(yearFirst);
  if (sorted) return [toTime(...sorted)];
  const local = numbers(yearLast);
  if (!local) return possibleTimesInWords(text);
  const [first, second, year] = local;
  return [order === 'month-first' ? NaN : toTime(year, second, first), order === 'day-first' ? NaN : toTime(year, first, second)];
}

/** Reads "Dec 25, 2020" and "25-Dec-20". A month in another language can be any month of its year. */
function possibleTimesInWords(text: string): number[] {
  const [, day, year] = /^\D*\b(\d\d?)\D+(\d{4}|\d\d)(?!\d)/.exec(text.replace(/\d\d?:\d\d[\d:.]*/, '')) ?? [];
  if (year === undefined) return [];
  const named = months.flatMap((name, at) => (text.toLowerCase().includes(name) ? at + 1 : []));
  return (named.length > 0 ? named : [1, 12]).map((month) => toTime(Number(year), month, Number(day)));
}

function toTime(year: number, month: number, day: number): number {
  // `Date.UTC` puts the years 70 to 99 into the twentieth century.
  return month >= 1 && month <= 12 && day >= 1 && day <= 31 ? Date.UTC(year < 70 ? 2000 + year : year, month - 1, day) : NaN;
}
