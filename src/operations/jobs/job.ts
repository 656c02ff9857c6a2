import type { Handle } from '../../platform/handle.ts';
import { limits } from '../../config/limits.ts';
import { parseHandleInput } from '../../network/model/lookups.ts';
import type { Node } from '../../node/node.ts';
import type { ReadSide } from '../../node/read-side.ts';
import { JobFailed } from './job-failed.ts';
import type { ControlRequest, JobName } from '../control/protocol.ts';
import type { JobContext } from './context.ts';

/** The part of a command that is done in a node. Its arguments and its result travel as JSON. */
export interface Job<Result> {
  readonly name: JobName;
  run(node: Node, given: ControlRequest['arguments'], context: JobContext): Promise<Result>;
}

type Reader<Value> = (value: unknown, name: string) => Value;

/** `takes`: how each argument is read. Others are refused: the sender expects an effect that they do not have. */
export function job<Taken, Result>(
  name: JobName,
  takes: { readonly [Name in keyof Taken]: Reader<Taken[Name]> },
  work: (node: Node, taken: Taken, context: JobContext) => Promise<Result>,
): Job<Result> {
  return {
    name,
    async run(node, given, context) {
      const unknown = Object.keys(given).find((each) => !Object.hasOwn(takes, each));
      if (unknown !== undefined) throw wrong(unknown, `is not known: ${Object.keys(takes).join(', ') || 'none'} are`);
      const taken = Object.entries<Reader<unknown>>(takes).map(([each, read]) => [each, read(given[each], each)]);
      return work(node, Object.fromEntries(taken) as Taken, context);
    },
  };
}

const textLengthMax = 4_096;

export function aText(value: unknown, name: string): string {
  if (typeof value === 'string' && value.length > 0 && value.length <= textLengthMax && !value.includes('\0')) return value;
  throw wrong(name, value === undefined ? 'is needed' : `must be text of 1 to ${textLengthMax} characters`);
}

export function aPath(value: unknown, name: string): string {
  const path = aText(value, name);
  if (path.startsWith('/') || process.platform === 'win32') return path;
  throw wrong(name, 'must be an absolute path');
}

/** As people type it. */
export function aHandle(value: unknown, name: string): Handle {
  const handle = parseHandleInput(aText(value, name));
  if (handle !== undefined) return handle;
  throw new JobFailed(
    'HANDLE_INVALID',
    `${JSON.stringify(value)} is no handle: 1 to ${limits.handleLengthMax} of a-z, 0-9 and _ are wanted`,
  );
}

export function aSwitch(value: unknown, name: string): boolean {
  if (typeof (value ?? false) === 'boolean') return value === true;
  throw wrong(name, 'must be true or false');
}

export function aNumber(otherwise: number, min: number, max: number): Reader<number> {
  return (given, name) => {
    const value = given ?? otherwise;
    if (typeof value === 'number' && Number.isInteger(value) && value >= min && value <= max) return value;
    throw wrong(name, `must be a whole number from ${min} to ${max}`);
  };
}

export function oneOf<Value>(values: readonly Value[]): Reader<Value> {
  return (value, name) => {
    if (values.includes(value as Value)) return value as Value;
    throw wrong(name, `must be one of ${values.join(', ')}`);
  };
}

export function optional<Value>(read: Reader<Value>): Reader<Value | undefined> {
  return (value, name) => (value === undefined ? undefined : read(value, name));
}

export function wrong(name: string, what: string): JobFailed {
  return new JobFailed('BAD_REQUEST', `argument "${name}" ${what}`);
}

/** @throws {JobFailed} with the cure, when the node has no read models. */
export function readSideOf(node: Node): ReadSide {
  if (node.readSide) return node.readSide;
  throw new JobFailed('NO_READ_MODELS', 'this node only has actors: ask one with the role gateway or projections, or set DATABASE_URL');
}
