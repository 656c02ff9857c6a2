const isoTime = /^(\d{4}-\d\d-\d\d)(?:[T ](\d\d:\d\d(?::\d\d(?:\.\d+)?)?) ?(Z|UTC|[+-]\d\d(?::?\d\d)?)?)?$/i;

/** Parses ISO 8601, also as databases print it. A time without a zone means UTC. Returns milliseconds since the epoch. */
export function parseDate(text: string): number | undefined {
  const [, day, time = '00:00', zone = 'Z'] = isoTime.exec(text) ?? [];
  // `Date.parse` would turn February 30 into a day in March.
  if (day === undefined || new Date(day).toJSON()?.slice(0, 10) !== day) return undefined;
  const offset = /^[+-]/.test(zone) ? `${zone.slice(0, 3)}:${zone.length > 3 ? zone.slice(-2) : '00'}` : 'Z';
  const parsed = Date.parse(`${day}T${time}${offset}`);
  return Number.isNaN(parsed) ? undefined : parsed;
}
