let cachedSecond = Number.NaN;
let cachedPrefix = '';

/** Like `Date.toISOString` for whole milliseconds, but cheaper for consecutive times within one second. */
export function toIsoTime(ms: number): string {
  const second = Math.floor(ms / 1_000);
  if (second !== cachedSecond) {
    cachedPrefix = new Date(ms).toISOString().slice(0, -'000Z'.length);
    cachedSecond = second;
  }
  return `${cachedPrefix}${String(ms - second * 1_000).padStart(3, '0')}Z`;
}
