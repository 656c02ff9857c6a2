/** A timestamp must have exactly three fractional digits. Ice Cubes parses any other format as the current time. */
export const formatTime = (ms: number): string => new Date(ms).toISOString();

export const formatTimeOrNull = (ms: number | null | undefined): string | null => (typeof ms === 'number' ? formatTime(ms) : null);

export const formatDay = (ms: number): string => formatTime(ms).slice(0, 10);
