import { hint } from '../../../text/spelling-hint.ts';

/** Checks are lazy, and callers take only the first problem. Each check can therefore assume that the earlier ones passed. */
export type Problems = Generator<string, void>;

export type Properties = Readonly<Record<string, unknown>>;

/** `prefix` is the path to the object, such as `tables.runs.`. */
export function* unknownProperties(object: object, known: readonly string[], prefix = ''): Problems {
  for (const name of Object.keys(object))
    if (!known.includes(name)) yield `${prefix}${name} is not a known property${hint(name, known) || `; use ${known.join(', ')}`}`;
}

/** Names become PostgreSQL identifiers. */
export function* invalidName(name: unknown, property: string, lengthMax: number): Problems {
  if (typeof name !== 'string' || !/^[a-z][a-z\d_]*$/.test(name) || name.length > lengthMax)
    yield `${property} must start with a letter and consist of at most ${lengthMax} lowercase letters, digits and underscores`;
}
