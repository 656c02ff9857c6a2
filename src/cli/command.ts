import type { Clock } from '../platform/clock.ts';
import { readConfig, type Config } from '../config/config.ts';
import { requireDataDirectory } from '../platform/disk/data-directory.ts';
import { serverSettings, type Role } from '../config/settings.ts';
import type { Operation } from '../operations/runtime/operation.ts';
import type { ControlRequest } from '../operations/control/protocol.ts';
import type { Arguments, CommandSpec } from './terminal/arguments.ts';
import type { Interrupts } from './terminal/interrupts.ts';
import type { Terminal } from './terminal/terminal.ts';
import { jsonDocument } from '../text/control-characters.ts';

export interface CommandContext {
  readonly terminal: Terminal;
  readonly clock: Clock;
  readonly interrupts: Interrupts;
  /**
   * Runs an operation in the node that owns the data directory.
   * @throws {OperationFailed}, or a startup error if a temporary node cannot start.
   */
  doOperation<Result>(operation: Operation<Result>, args: ControlRequest['arguments'], where: OperationTarget): Promise<Result>;
}

export interface OperationTarget {
  readonly config: Config;
  /** If no node is running, a temporary node with these roles runs the operation. */
  readonly roles?: readonly Role[];
  /** Called before the temporary node starts. It can throw to prevent the start. */
  readonly beforeTemporaryNode?: (config: Config) => Promise<void>;
}

export interface CommandModule {
  readonly spec: CommandSpec;
  /** Returns the exit code: 0 success, 1 failure, 2 invalid arguments, 130 interrupted. */
  run(args: Arguments, context: CommandContext): Promise<number>;
}

/** A command with subcommands, such as `user list`. */
export interface CommandGroup {
  readonly name: string;
  readonly summary: string;
  /** The subcommands, by name. */
  readonly actions: Readonly<Record<string, CommandModule>>;
  /** The subcommand that was released as the whole command. Its options may precede it, and the group's help lists them. */
  readonly originalAction?: string;
}

/** The settings that select the system on which a command operates. */
export const systemSettings = { settings: ['data', 'log', 'space', 'logLevel'], environment: serverSettings } as const;

export const jsonOption = { json: { description: 'print the result as JSON' } } as const;

/** Resolves the system that the arguments select. A local data directory is required only for an embedded log. */
export async function existingSystem({ flags }: Arguments, defaults?: { readonly logLevel: string }): Promise<OperationTarget> {
  const config = readConfig(flags, undefined, undefined, defaults);
  if (config.logEngine === 'lmdb') await requireDataDirectory(config.dataDirectory);
  return { config };
}

/** Like `existingSystem`, for operations that manage users, posts and reports. Only warnings are logged, so that the result stands out. */
export async function adminOperationTarget(args: Arguments): Promise<OperationTarget> {
  return { ...(await existingSystem(args, { logLevel: 'warn' })), roles: ['actors', 'projections'] };
}

/** Prints `sentence`, or `result` if --json was given. Returns the exit code. */
export function printResult({ switches }: Arguments, { terminal }: CommandContext, result: object, sentence: string): number {
  terminal.print(switches.has('json') ? jsonDocument(result) : sentence);
  return 0;
}
