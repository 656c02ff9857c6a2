import { normalizeName } from '../../text/cells.ts';
import type { Layout } from '../text/layout.ts';
import { quote } from '../users.ts';

const isoDate = /^(\d{4}-\d\d-\d\d)(?:[T ](\d\d:\d\d(?::\d\d(?:\.\d+)?)?) ?(Z|UTC|[+-]\d\d(?::?\d\d)?)?)?$/i;
const twitterDate = /^\w{3} \w{3} \d\d \d\d:\d\d:\d\d [+-]\d{4} \d{4}$/;

/** Returns milliseconds since the epoch, or an error message. Forms such as 01/02/2024 are rejected, because they are ambiguous. */
export function parseDateCell(cell: string, now: number): number | string {
  const time = parseTime(cell.trim());
  if (!(time >= 0)) return `${quote(cell)} is not a date such as 2019-03-04 or 2019-03-04T10:00:00Z`;
  return time > now ? `the date ${quote(cell)} is in the future` : time;
}

/** Returns NaN unless the text is an unambiguous date. */
export function parseTime(text: string): number {
  const [, whole, fraction = '0'] = /^(\d{9,10}|\d{12,13})(?:[.,](\d+))?$/.exec(text) ?? [];
  if (whole !== undefined) return Math.round(Number(`${whole}.${fraction}`) * (whole.length > 10 ? 1 : 1_000));
  if (twitterDate.test(text)) return Date.parse(text);
  const [, day, time = '00:00', zone = 'Z'] = isoDate.exec(text) ?? [];
  // JavaScript would turn February 30 into a day in March.
  if (day === undefined || new Date(day).getUTCDate() !== Number(day.slice(8))) return NaN;
  return Date.parse(`${day}T${time}${/^[+-]/.test(zone) ? `${zone.slice(0, 3)}:${zone.length > 3 ? zone.slice(-2) : '00'}` : 'Z'}`);
}

/** Returns the column that probably has the dates of the posts. */
export function suggestDateColumn({ header = [], first }: Pick<Layout, 'header' | 'first'>): string | undefined {
  const isCreation = /^(?:(?:created|posted|inserted|creation)(?: (?:at|on|date|time|utc))?|post date|date|time|timestamp|date ?time)$/;
  const isPublication = /^(?:(?:published|approved|accepted) (?:at|on)|(?:published|publish|publication|pub) date)$/;
  const names = header.map(normalizeName);
  // "published" alone can also be a flag.
  const at = [
    names.findIndex((name) => isCreation.test(name)),
    names.findIndex((name, index) => isPublication.test(name) || (name === 'published' && parseTime(first?.[index]?.trim() ?? '') >= 0)),
  ].find((index) => index >= 0);
  return header[at ?? -1]?.trim();
}
