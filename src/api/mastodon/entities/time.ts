/** With exactly three decimals: Ice Cubes takes any other form for "now". */
export const timeOf = (ms: number): string => new Date(ms).toISOString();

export const timeOrNull = (ms: number | null | undefined): string | null => (typeof ms === 'number' ? timeOf(ms) : null);

export const dayOf = (ms: number): string => timeOf(ms).slice(0, 10);
