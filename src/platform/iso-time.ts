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
