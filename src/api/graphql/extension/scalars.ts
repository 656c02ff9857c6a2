import type { GraphQLLeafType } from 'graphql';
import { parsePosition } from '../../../events/position.ts';

/** Converts a value from JavaScript or SQL to what the type's serializer expects. Returns undefined if the type cannot represent it. */
export function toLeaf(type: GraphQLLeafType, value: unknown): unknown {
  try {
    const converted = convert(type.name, value);
    // A failure in the executor would not be attributed to the extension, and its message would put the value into the log.
    if (converted !== undefined) type.coerceOutputValue(converted);
    return converted;
  } catch {
    return undefined;
  }
}

function convert(type: string, value: unknown): unknown {
  switch (type) {
    case 'Int':
    case 'Long':
    case 'Float':
      return toNumber(value);
    case 'DateTime':
      return value instanceof Date ? value.getTime() : (toNumber(value) ?? (typeof value === 'string' ? Date.parse(value) : undefined));
    case 'String':
    case 'ID':
      return value instanceof Date ? value.toISOString() : typeof value === 'bigint' ? String(value) : value;
    case 'Position':
      return typeof value === 'string' ? parsePosition(value) : undefined;
    case 'JSON':
      // A cycle or a bigint would otherwise fail the serialization of the whole response.
      return JSON.parse(JSON.stringify(value, (_, each: unknown) => (typeof each === 'bigint' ? toJsonInteger(each) : each)));
    default:
      return value;
  }
}

/** PostgreSQL's `bigint` and `numeric` values can arrive as strings. */
function toNumber(value: unknown): number | undefined {
  const isNumeric = typeof value === 'string' ? /^-?\d+(?:\.\d+)?$/.test(value) : typeof value === 'number' || typeof value === 'bigint';
  return isNumeric ? Number(value) : undefined;
}

const toJsonInteger = (value: bigint): number | string => (Number.isSafeInteger(Number(value)) ? Number(value) : String(value));
