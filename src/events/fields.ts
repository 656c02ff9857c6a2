import { isRecord } from '../platform/json.ts';
import { parseUserId } from './ids.ts';

// An event or a command declares each of its fields once, as in `{ otherId: field.userId, text: field.text.personal() }`. Its TypeScript
// type follows from that, and so does the event's codec (`defineEvent`) or the command's parser (`defineCommand`).

/** The fields of an event or a command, by name. */
export type Fields = Readonly<Record<string, Field<unknown>>>;

/** The object that a declaration describes. */
export type ValuesOf<Declared extends Fields> = Flat<
  { readonly [Name in keyof Declared as undefined extends ValueOf<Declared[Name]> ? never : Name]: ValueOf<Declared[Name]> } & {
    readonly [Name in keyof Declared as undefined extends ValueOf<Declared[Name]> ? Name : never]?: ValueOf<Declared[Name]>;
  }
>;

/** The event or command that has this type and these fields. */
export type Typed<Type extends string, Declared extends Fields> = Flat<{ readonly type: Type } & ValuesOf<Declared>>;

type ValueOf<Declared extends Field<unknown>> = Declared extends Field<infer Value> ? Value : never;
type Flat<Parts> = { [Name in keyof Parts]: Parts[Name] };

interface FieldRules<Value> {
  /** Validates a value in a command from another node. Returns undefined if it is malformed. */
  readonly parse: (value: unknown) => Value | undefined;
  /** A cheap check of a stored value, which was fully validated before it was written. */
  readonly fits: (value: unknown) => boolean;
  readonly isPersonal?: boolean;
  readonly isOptional?: boolean;
  readonly ignoresMalformed?: boolean;
}

/** A kind of value. Start from one in `field`. Each method returns a new kind, and leaves this one unchanged. */
export class Field<Value> {
  readonly rules: FieldRules<Value>;

  constructor(rules: FieldRules<Value>) {
    this.rules = rules;
  }

  /** The field contains personal data, so the event's `redaction` must cover it. */
  personal(): Field<Value> {
    return new Field({ ...this.rules, isPersonal: true });
  }

  /** The field may be absent. An event then stores null in its place. */
  optional(): Field<Value | undefined> {
    const { fits } = this.rules;
    return new Field({ ...this.rules, fits: (value) => value === null || fits(value), isOptional: true });
  }

  orNull(): Field<Value | null> {
    const { parse, fits } = this.rules;
    return new Field<Value | null>({
      ...this.rules,
      parse: (value) => (value === null ? null : parse(value)),
      fits: (value) => value === null || fits(value),
    });
  }

  /** An array of such values. `lengthMax` applies to commands. */
  list(lengthMax = Infinity): Field<readonly Value[]> {
    const { parse, fits } = this.rules;
    return new Field({
      ...this.rules,
      parse(value) {
        const items = Array.isArray(value) && value.length <= lengthMax ? value.map((item) => parse(item)) : undefined;
        return items?.every((item) => item !== undefined) ? items : undefined;
      },
      fits: (value) => Array.isArray(value) && value.every((item) => fits(item)),
    });
  }

  /** Adds a condition for commands, such as a length limit. Stored events are exempt, so that they stay readable if the condition changes. */
  where(isValid: (value: Value) => boolean): Field<Value> {
    const { parse } = this.rules;
    return new Field({
      ...this.rules,
      parse(value) {
        const parsed = parse(value);
        return parsed !== undefined && isValid(parsed) ? parsed : undefined;
      },
    });
  }

  /** In a command, `fallback` replaces a missing or malformed value. */
  orElse(fallback: Value): Field<Value> {
    const { parse } = this.rules;
    return new Field({ ...this.rules, parse: (value) => (parse(value) === undefined ? fallback : parse(value)) });
  }

  /** Like `optional`, but a command treats a malformed value as absent. */
  orAbsent(): Field<Value | undefined> {
    return new Field({ ...this.optional().rules, ignoresMalformed: true });
  }

  /** Narrows the TypeScript type without checking anything more. */
  as<Narrow extends Value>(): Field<Narrow> {
    return this as Field<Value> as Field<Narrow>;
  }
}

/** An id or a name that `parse` validates. A stored one is only checked to be a non-empty string. */
function id<Id extends string>(parse: (text: string) => Id | undefined): Field<Id> {
  return new Field({ parse: (value) => parseString(value, parse) || undefined, fits: isId });
}

/** Any value that passes a type guard. */
function matching<Value>(isValid: (value: unknown) => value is Value): Field<Value> {
  return new Field({ parse: (value) => (isValid(value) ? value : undefined), fits: isValid });
}

/** A value that `parse` validates and rebuilds. */
function parsedBy<Value>(parse: (value: unknown) => Value | undefined): Field<Value> {
  return new Field({ parse, fits: (value) => parse(value) !== undefined });
}

/** A nested object in a command. */
function record<Declared extends Fields>(fields: Declared): Field<ValuesOf<Declared>> {
  const parseInto = createFieldParser(fields);
  return parsedBy((value) => (isRecord(value) ? (parseInto({}, value) as ValuesOf<Declared> | undefined) : undefined));
}

function oneOf<const Value>(values: readonly Value[]): Field<Value> {
  return matching((value): value is Value => values.includes(value as Value));
}

/** The kinds of values that a field can have. */
export const field = {
  id,
  matching,
  parsedBy,
  record,
  oneOf,
  userId: id(parseUserId),
  /** A string that can be stored. It may be empty, as personal text is once it has been erased. */
  text: new Field({ parse: (value) => parseString(value, storableText), fits: isText }),
  nonEmptyText: id(storableText),
  /** For a command's field that is only compared or hashed, and never stored unchecked. */
  anyString: matching((value) => typeof value === 'string'),
  anyNumber: matching((value) => typeof value === 'number'),
  boolean: matching((value) => typeof value === 'boolean'),
  /** A safe integer, such as a count or a time in milliseconds. */
  integer: matching((value): value is number => Number.isSafeInteger(value)),
  finiteNumber: matching((value): value is number => Number.isFinite(value)),
  /** Either true or absent. */
  flag: oneOf([true]).orAbsent(),
};

/** Rebuilds a command from the declared fields of `body`. The parser returns undefined if one is missing or malformed. */
export function createParser<Type extends string, Declared extends Fields>(type: Type, fields: Declared) {
  const parseInto = createFieldParser(fields);
  return (body: Readonly<Record<string, unknown>>) => parseInto({ type }, body) as Typed<Type, Declared> | undefined;
}

function createFieldParser(fields: Fields) {
  const declared = Object.entries(fields).map(([name, { rules }]) => ({ name, rules }));
  return (parsed: Record<string, unknown>, body: Readonly<Record<string, unknown>>): object | undefined => {
    for (const { name, rules } of declared) {
      const sent = body[name];
      if (sent === undefined && rules.isOptional) continue;
      const value = rules.parse(sent);
      if (value !== undefined) parsed[name] = value;
      else if (!rules.ignoresMalformed) return undefined;
    }
    return parsed;
  };
}

/** Converts between an event and the array of its fields, in the order of their declaration. */
export function createCodec<Type extends string, Declared extends Fields>(type: Type, fields: Declared) {
  // Decoding is a hot path, so these functions use plain arrays and allocate only their result.
  const names = Object.keys(fields);
  const checks = Object.values(fields).map(({ rules }) => rules.fits);
  const isOptional = Object.values(fields).map(({ rules }) => rules.isOptional === true);
  return {
    toFields(event: Typed<Type, Declared>): readonly unknown[] {
      const values: Readonly<Record<string, unknown>> = event;
      return names.map((name, index) => (isOptional[index] ? (values[name] ?? null) : values[name]));
    },
    fits(values: readonly unknown[]): boolean {
      if (values.length !== checks.length) return false;
      for (let index = 0; index < checks.length; index++) if (!checks[index]!(values[index])) return false;
      return true;
    },
    fromFields(values: readonly unknown[]): Typed<Type, Declared> {
      // V8 reserves room for four properties in an empty literal, but only for one in `{ type }`.
      const event: Record<string, unknown> = {};
      event['type'] = type;
      for (let index = 0; index < names.length; index++) {
        if (values[index] !== null || !isOptional[index]) event[names[index]!] = values[index];
      }
      return event as Typed<Type, Declared>;
    },
  };
}

export function isText(value: unknown): boolean {
  return typeof value === 'string';
}

export function isId(value: unknown): boolean {
  return typeof value === 'string' && value !== '';
}

/** PostgreSQL cannot store NUL, and UTF-8 cannot encode lone surrogates. An event that contained either would stop every projection. */
const unstorable = /[\0\p{Surrogate}]/u;

/** Returns whether user input can be stored. Check this before sending a command, because actors treat unstorable text as malformed. */
export function isStorable(text: string): boolean {
  return !unstorable.test(text);
}

export function storableText(text: string): string | undefined {
  return isStorable(text) ? text : undefined;
}

export function parseString<T>(value: unknown, parse: (text: string) => T | undefined): T | undefined {
  return typeof value === 'string' ? parse(value) : undefined;
}
