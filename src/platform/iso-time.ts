const minuteMs = 60_000;

let cachedMinute = Number.NaN;
let cachedPrefix = '';

/** Like `Date.toISOString` for whole milliseconds, but cheaper for consecutive times within one minute. */
export function toIsoTime(ms: number): string {
  const minute = Math.floor(ms / minuteMs);
  if (minute !== cachedMinute) {
    cachedPrefix = new Date(ms).toISOString().slice(0, -'00.000Z'.length);
    cachedMinute = minute;
  }
  const digits = String(ms - minute * minuteMs).padStart(5, '0');
  return cachedPrefix + `${digits.slice(0, 2)}.${digits.slice(2)}Z`;
}

const isoTime = /^(\d{4}-\d\d-\d\d)[T ]\d\d:\d\d(?::\d\d(?:\.\d{1,9})?)?(?:Z|[+-]\d\d:?\d\d)$/i;

/** Parses a date and time with a UTC offset into milliseconds since the epoch. Returns undefined if it is malformed or does not exist. */
export function parseIsoTime(text: string): number | undefined {
  const day = isoTime.exec(text)?.[1];
  // `Date` would turn February 30 into a day in March.
  if (day === undefined || !new Date(day).toJSON()?.startsWith(day)) return undefined;
  const time = Date.parse(text);
  return Number.isNaN(time) ? undefined : time;
}
