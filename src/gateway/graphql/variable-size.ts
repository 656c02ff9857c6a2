import { getNamedType, GraphQLInputObjectType, type GraphQLInputFieldMap, type GraphQLNamedType } from 'graphql';
import { limits } from '../../config/limits.ts';
import { badUserInput } from '../errors.ts';
import type { Variables } from './list-size.ts';
import type { DeclaredVariable } from './measure.ts';

/** graphql-js prints this many items of a list in an error message. */
const printedItemsMax = 10;

/** A few misspelled fields are cheap to report, whatever else their object contains. */
const unknownFieldsMax = 3;

/**
 * Bounds the cost of coercing variables. graphql-js reports up to 50 errors and prints the offending object in each, so one object with thousands of
 * unknown fields would block the event loop. The fields of a `JSON` value cause no errors, so they count only toward the total.
 * @throws BAD_USER_INPUT
 */
export function checkVariableSize(declared: readonly DeclaredVariable[], variables: NonNullable<Variables>): void {
  const { requestFieldsMax, inputObjectFieldsMax, variableDepthMax } = limits;
  let total = 0;

  /** Returns how many nested values an error message about `value` would print. */
  function visit(value: unknown, type: GraphQLNamedType | undefined, depth: number): number {
    if (typeof value !== 'object' || value === null) return 0;
    if (depth > variableDepthMax) throw badUserInput(`Variables can be nested at most ${variableDepthMax} levels deep.`);
    const children: readonly unknown[] = Array.isArray(value) ? value : Object.values(value);
    total += children.length;
    if (total > requestFieldsMax) throw badUserInput(`Variables can have at most ${requestFieldsMax} fields and list items.`);
    if (Array.isArray(value) || type?.name === 'JSON') {
      for (const child of children) visit(child, type, depth + 1);
      return Math.min(children.length, printedItemsMax);
    }
    const names = Object.keys(value);
    const fields = matchingFields(type, names);
    let printed = 0;
    for (const [index, name] of names.entries()) printed += 1 + visit(children[index], getNamedType(fields?.[name]?.type), depth + 1);
    if (printed > inputObjectFieldsMax) throw badUserInput(`An input object can have at most ${inputObjectFieldsMax} fields.`);
    return printed;
  }

  for (const { name, type } of declared) visit(variables[name], type, 1);
}

/** Undefined for an object that many errors would print, so that its `JSON` values count in full. */
function matchingFields(type: GraphQLNamedType | undefined, names: readonly string[]): GraphQLInputFieldMap | undefined {
  if (!(type instanceof GraphQLInputObjectType)) return undefined;
  const fields = type.getFields();
  return names.filter((name) => !(name in fields)).length <= unknownFieldsMax ? fields : undefined;
}
