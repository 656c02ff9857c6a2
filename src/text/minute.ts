/** Formats a time in UTC, such as `2026-12-18 16:40`. */
export function formatMinute(time: number): string {
  return new Date(time).toISOString().slice(0, 16).replace('T', ' ');
}
