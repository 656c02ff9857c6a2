import { limits } from '../../config/limits.ts';
import { badUserInput } from '../errors.ts';

/** graphql-js prints this many items of a list in an error message. */
const printedItemsMax = 10;

/**
 * Bounds the cost of coercing variables. graphql-js reports up to 50 errors and prints the offending object in each, so one object with thousands of
 * unknown fields would block the event loop.
 * @throws BAD_USER_INPUT
 */
export function checkVariableSize(values: readonly unknown[]): void {
  const { requestFieldsMax, inputObjectFieldsMax } = limits;
  let total = 0;

  /** Returns how many nested values an error message about `value` would print. */
  function visit(value: unknown): number {
    if (typeof value !== 'object' || value === null) return 0;
    const children: readonly unknown[] = Array.isArray(value) ? value : Object.values(value);
    total += children.length;
    if (total > requestFieldsMax) throw badUserInput(`Variables can have at most ${requestFieldsMax} fields and list items.`);
    let printed = 0;
    for (const child of children) printed += 1 + visit(child);
    if (Array.isArray(value)) return Math.min(children.length, printedItemsMax);
    if (printed > inputObjectFieldsMax) throw badUserInput(`An input object can have at most ${inputObjectFieldsMax} fields.`);
    return printed;
  }

  for (const value of values) visit(value);
}
