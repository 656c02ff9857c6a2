/** Must have exactly three fractional digits. Ice Cubes parses any other format as the current time. */
export const timeOf = (ms: number): string => new Date(ms).toISOString();

export const timeOrNull = (ms: number | null | undefined): string | null => (typeof ms === 'number' ? timeOf(ms) : null);

export const dayOf = (ms: number): string => timeOf(ms).slice(0, 10);
