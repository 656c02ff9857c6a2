import type { Handle } from '../../platform/handle.ts';
import { limits } from '../../config/limits.ts';
import { parseHandleInput, parseAccountInput } from '../../network/model/lookups.ts';
import type { Node } from '../../node/node.ts';
import type { ReadSide } from '../../node/read-side.ts';
import { OperationFailed } from './operation-failed.ts';
import type { ControlRequest, OperationName } from '../control/protocol.ts';
import type { OperationContext } from './context.ts';

/** The part of a CLI command that runs inside a node. Its arguments and result are sent as JSON. */
export interface Operation<Result> {
  readonly name: OperationName;
  run(node: Node, raw: ControlRequest['arguments'], context: OperationContext): Promise<Result>;
}

type Parser<Value> = (value: unknown, name: string) => Value;

/** Defines an operation, with one parser per argument. Unknown arguments are rejected, because the caller would expect them to have an effect. */
export function defineOperation<Args, Result>(
  name: OperationName,
  parsers: { readonly [Name in keyof Args]: Parser<Args[Name]> },
  work: (node: Node, args: Args, context: OperationContext) => Promise<Result>,
): Operation<Result> {
  return { name, run: async (node, raw, context) => work(node, parseArguments(parsers, raw), context) };
}

export function parseArguments<Args>(
  parsers: { readonly [Name in keyof Args]: Parser<Args[Name]> },
  raw: ControlRequest['arguments'],
): Args {
  const unknown = Object.keys(raw).find((name) => !Object.hasOwn(parsers, name));
  if (unknown !== undefined)
    throw invalidArgument(unknown, `is unknown (supported arguments: ${Object.keys(parsers).join(', ') || 'none'})`);
  return Object.fromEntries(Object.entries<Parser<unknown>>(parsers).map(([name, parse]) => [name, parse(raw[name], name)])) as Args;
}

const textLengthMax = 4_096;

export function textArg(value: unknown, name: string): string {
  if (typeof value === 'string' && value.length > 0 && value.length <= textLengthMax && !value.includes('\0')) return value;
  throw invalidArgument(name, value === undefined ? 'is required' : `must be text of 1 to ${textLengthMax} characters`);
}

export function pathArg(value: unknown, name: string): string {
  const path = textArg(value, name);
  if (path.startsWith('/') || process.platform === 'win32') return path;
  throw invalidArgument(name, 'must be an absolute path');
}

/** Unlike `handleArg`, it also accepts a remote user's `name@host`. */
export function accountArg(value: unknown, name: string): Handle {
  return parseAccountInput(textArg(value, name)) ?? handleArg(value, name);
}

export function handleArg(value: unknown, name: string): Handle {
  const handle = parseHandleInput(textArg(value, name));
  if (handle !== undefined) return handle;
  throw new OperationFailed(
    'HANDLE_INVALID',
    `${JSON.stringify(value)} is not a valid handle: use 1 to ${limits.handleLengthMax} characters from a-z, 0-9 and _, with single dots inside`,
  );
}

export function booleanArg(value: unknown, name: string): boolean {
  if (typeof (value ?? false) === 'boolean') return value === true;
  throw invalidArgument(name, 'must be true or false');
}

export function integerArg(defaultValue: number, min: number, max: number): Parser<number> {
  return (raw, name) => {
    const value = raw ?? defaultValue;
    if (typeof value === 'number' && Number.isInteger(value) && value >= min && value <= max) return value;
    throw invalidArgument(name, `must be a whole number from ${min} to ${max}`);
  };
}

export function oneOf<Value>(values: readonly Value[]): Parser<Value> {
  return (value, name) => {
    if (values.includes(value as Value)) return value as Value;
    throw invalidArgument(name, `must be one of ${values.join(', ')}`);
  };
}

export function optional<Value>(parse: Parser<Value>): Parser<Value | undefined> {
  return (value, name) => (value === undefined ? undefined : parse(value, name));
}

export function invalidArgument(name: string, message: string): OperationFailed {
  return new OperationFailed('BAD_REQUEST', `argument "${name}" ${message}`);
}

/** @throws {OperationFailed} if the node has no read models. */
export function requireReadSide(node: Node): ReadSide {
  if (node.readSide) return node.readSide;
  throw new OperationFailed(
    'NO_READ_MODELS',
    'this node only runs actors: use a node with the gateway or projections role, or set DATABASE_URL',
  );
}
