/** Converts `Retry-After`, a number of seconds or a date (RFC 9110, 10.2.3), to milliseconds from now. A missing or invalid value gives 0. */
export function parseRetryAfter(header: string | undefined, now: number): number {
  if (header === undefined) return 0;
  if (/^\d+(?:\.\d+)?$/.test(header)) return Number(header) * 1_000;
  // The obsolete asctime format names no time zone, and JavaScript would assume the local one.
  const date = Date.parse(/ \d{4}$/.test(header) ? `${header} GMT` : header);
  return date > now ? date - now : 0;
}
