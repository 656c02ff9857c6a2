import { documentOf, stringOf, type Document } from '../document.ts';
import { cleanLine, readTime } from './text.ts';

const placeLengthMax = 300;

/** The time and place of an `Event`. The text is stored once for all readers, so it uses no words. */
export function readEventText(document: Document): string {
  const [time, place] = [readPeriod(document), readPlace(documentOf(document['location']) ?? {})];
  return [time && `📅 ${time}`, place && `📍 ${place}`].filter((line) => line !== '').join('\n');
}

/** Mobilizon states times in UTC, and names the event's zone. Other servers state the local time with its offset. */
function readPeriod(document: Document): string {
  const [start, end] = [readTime(document['startTime']), readTime(document['endTime'])];
  if (start === undefined) return '';
  const [offset = '', sign, hours, minutes] = /([+-])(\d\d):?(\d\d)$/.exec(stringOf(document['startTime'])!) ?? [];
  const zoned = formatterFor(stringOf(document['timezone']));
  const offsetMs = sign ? Number(`${sign}1`) * (Number(hours) * 60 + Number(minutes)) * 60_000 : 0;
  const format = (time: number): string => zoned?.format(time) ?? new Date(time + offsetMs).toISOString().slice(0, 16).replace('T', ' ');
  const [from, until] = [format(start), end !== undefined && end > start ? format(end) : undefined];
  const period = until === undefined ? from : `${from} – ${until.replace(from.slice(0, 11), '')}`;
  return `${period} (${zoned?.resolvedOptions().timeZone ?? `UTC${offset}`})`;
}

function formatterFor(timeZone: string | undefined): Intl.DateTimeFormat | undefined {
  try {
    // Swedish dates follow ISO 8601.
    return timeZone ? new Intl.DateTimeFormat('sv', { timeZone, dateStyle: 'short', timeStyle: 'short' }) : undefined;
  } catch {
    return undefined;
  }
}

function readPlace({ name, address }: Document): string {
  const { streetAddress, addressLocality, addressCountry } = documentOf(address) ?? {};
  const parts = [name, address, streetAddress, addressLocality, addressCountry].map((part) => cleanLine(part, placeLengthMax));
  return [...new Set(parts)].filter((part) => part !== '').join(', ');
}
