import { getNullableType, isLeafType, isListType, isNonNullType, type GraphQLNamedType, type GraphQLOutputType } from 'graphql';
import { limits } from '../../../config/limits.ts';
import { WrongUsage, describeValue, isThenable } from '../../../network/extension/context/failures.ts';
import type { References } from '../../../network/extension/context/references.ts';
import { isRecord } from '../../../platform/json.ts';
import { toPayloadSource, toUserErrorSource } from './records.ts';
import { toLeaf } from './scalars.ts';

const advice: Readonly<Record<string, string>> = {
  Post: 'return the result of context.post(id) from the same request',
  User: 'return the result of context.user(id) from the same request',
  RecordPayload: 'return the result of context.createRecord or context.deleteRecord, or { userErrors: [{ code, message }] }',
  UserError: 'return { code, message }',
  Int: 'an Int is a 32-bit integer, so use Long or Float for other numbers',
};

/**
 * Checks a resolver's result against the type of its field, and converts it to what the core resolvers and serializers expect. Returns a
 * promise if the result is a promise or a list.
 * @throws {WrongUsage}
 */
export function toResult(declared: GraphQLOutputType, value: unknown, references: References): unknown {
  if (isThenable(value)) return Promise.resolve(value).then((resolved) => toResult(declared, resolved, references));
  if (value instanceof Error) throw value;
  if (value === null || value === undefined) {
    if (isNonNullType(declared)) throw wrongType(declared, value);
    return null;
  }
  const type = getNullableType(declared);
  if (isListType(type)) {
    if (!Array.isArray(value)) throw wrongType(type, value);
    return Promise.all(value.map(async (item) => toResult(type.ofType, item, references))).then(checkLength);
  }
  const result = isLeafType(type) ? toLeaf(type, value) : toSource(type, value, references);
  if (result === undefined) throw wrongType(type, value, advice[type.name]);
  return result;
}

function toSource({ name }: GraphQLNamedType, value: unknown, references: References): unknown {
  if (!isRecord(value)) return undefined;
  if (name === 'Post') return references.postOf(value);
  if (name === 'User') return references.userOf(value);
  if (name === 'RecordPayload') return toPayloadSource(value);
  return name === 'UserError' ? toUserErrorSource(value) : value;
}

function checkLength(items: readonly unknown[]): readonly unknown[] {
  if (items.length <= limits.extensionListLengthMax) return items;
  throw new WrongUsage(`it returned ${items.length} items, and the limit is ${limits.extensionListLengthMax}; paginate the list`);
}

function wrongType(type: GraphQLOutputType, value: unknown, remedy?: string): WrongUsage {
  return new WrongUsage(`it returned ${describeValue(value)}, which is not a valid ${String(type)}${remedy ? `; ${remedy}` : ''}`);
}
