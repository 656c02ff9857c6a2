import { GraphQLError, Kind, type GraphQLScalarTypeConfig } from 'graphql';
import { LRUCache } from 'lru-cache';
import { formatPosition, parsePosition, type Position } from '../../events/position.ts';
import { badUserInput } from '../errors.ts';
import { parseIsoTime } from '../../platform/iso-time.ts';

type Scalar<Internal, External> = Pick<
  GraphQLScalarTypeConfig<Internal, External>,
  'coerceOutputValue' | 'coerceInputValue' | 'coerceInputLiteral'
>;

/** Formatted dates are cached. Most pages repeat recent entries, and formatting a date costs more than all of an entry's other fields. */
const cachedDatesMax = 10_000;

const dates = new LRUCache<number, string>({ max: cachedDatesMax, memoMethod: (ms) => new Date(ms).toISOString() });

/** Represented internally as epoch milliseconds. Output only. */
const dateTime: Scalar<number, string> = {
  coerceOutputValue: (value) => dates.memo(value as number),
  coerceInputValue: (value) => timeFrom(value),
  coerceInputLiteral: (node) => timeFrom(node.kind === Kind.STRING ? node.value : undefined),
};

/** Resolvers must check that the position belongs to this log. */
const position: Scalar<Position, string> = {
  coerceOutputValue: (value) => formatPosition(value as Position),
  coerceInputValue: (value) => positionFrom(value),
  coerceInputLiteral: (node) => positionFrom(node.kind === Kind.STRING ? node.value : undefined),
};

const long: Scalar<number, number> = {
  coerceOutputValue(value) {
    if (!Number.isSafeInteger(value)) throw new TypeError('a Long must be a safe integer');
    return value as number;
  },
  coerceInputValue: notAnInput('Long'),
  coerceInputLiteral: notAnInput('Long'),
};

export const scalars = { DateTime: dateTime, Position: position, Long: long };

function timeFrom(value: unknown): number {
  const time = typeof value === 'string' ? parseIsoTime(value) : undefined;
  if (time === undefined) throw badUserInput('Invalid time. Use RFC 3339 with a UTC offset, such as "2030-01-31T12:00:00Z".');
  return time;
}

function positionFrom(value: unknown): Position {
  const parsed = typeof value === 'string' ? parsePosition(value) : undefined;
  if (parsed === undefined) throw badUserInput('Invalid position. Use a position from an earlier response, unchanged.');
  return parsed;
}

function notAnInput(name: string): () => never {
  return () => {
    throw new GraphQLError(`${name} cannot be used as an input type.`);
  };
}
