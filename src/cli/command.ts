import type { Clock } from '../platform/clock.ts';
import { readConfig } from '../config/config.ts';
import type { Config } from '../config/config.ts';
import { requireDataDirectory } from '../platform/disk/data-directory.ts';
import { serverSettings } from '../config/settings.ts';
import type { Role } from '../config/settings.ts';
import type { Job } from '../operations/jobs/job.ts';
import type { ControlRequest } from '../operations/control/protocol.ts';
import type { Arguments, CommandSpec } from './terminal/arguments.ts';
import type { Interrupts } from './terminal/interrupts.ts';
import type { Terminal } from './terminal/terminal.ts';
import { jsonDocument } from '../text/control-characters.ts';

/** What every command can use. */
export interface CommandContext {
  readonly terminal: Terminal;
  readonly clock: Clock;
  readonly interrupts: Interrupts;
  /** Does a job in the node that runs on the data directory. @throws {JobFailed} and the errors of a node that cannot start. */
  doJob<Result>(job: Job<Result>, given: ControlRequest['arguments'], where: JobPlace): Promise<Result>;
}

export interface JobPlace {
  readonly config: Config;
  /** Where no node runs, one with these roles is started for the time of the job. */
  readonly roles?: readonly Role[];
  /** May throw to prevent that. */
  readonly beforeOwnNode?: (config: Config) => Promise<void>;
}

export interface CommandModule {
  readonly spec: CommandSpec;
  /** Resolves with the exit code: 0 done, 1 failed, 2 wrong arguments, 130 interrupted. */
  run(given: Arguments, context: CommandContext): Promise<number>;
}

/** Commands of two words, such as `user list`. */
export interface CommandGroup {
  readonly name: string;
  readonly summary: string;
  /** By the second word. */
  readonly actions: Readonly<Record<string, CommandModule>>;
}

/** What says which system a command is for. */
export const systemSettings = { settings: ['data', 'log', 'space', 'logLevel'], environment: serverSettings } as const;

export const jsonOption = { json: { description: 'as JSON, for programs' } } as const;

/** The system that the arguments name. With the log on servers, it needs no data directory on this machine. */
export async function existingSystem({ flags }: Arguments, defaults?: { readonly logLevel: string }): Promise<JobPlace> {
  const config = readConfig(flags, undefined, undefined, defaults);
  if (config.logEngine === 'lmdb') await requireDataDirectory(config.dataDirectory);
  return { config };
}

/** The same for jobs about users, posts and reports. Beside their answer only warnings are worth a line. */
export async function moderated(given: Arguments): Promise<JobPlace> {
  return { ...(await existingSystem(given, { logLevel: 'warn' })), roles: ['actors', 'projections'] };
}

/** Prints the sentence, or with --json the result. Returns the exit code. */
export function answer({ switches }: Arguments, { terminal }: CommandContext, result: object, sentence: string): number {
  terminal.print(switches.has('json') ? jsonDocument(result) : sentence);
  return 0;
}
