import { systemClock } from '../platform/clock.ts';
import { ConfigError, unknownVariables } from '../config/config.ts';
import { readVersion } from '../platform/version.ts';
import { UsageError } from '../config/usage-error.ts';
import { helpText, parseArguments, section, unknownVariableText } from './terminal/arguments.ts';
import { hint } from '../text/spelling-hint.ts';
import type { CommandContext, CommandGroup, CommandModule } from './command.ts';
import { watchInterrupts } from './terminal/interrupts.ts';
import type { Terminal } from './terminal/terminal.ts';
import { openTerminal } from './terminal/terminal.ts';
import { lineByLine } from '../text/control-characters.ts';

export const commands: Readonly<Record<string, { readonly summary: string; load(): Promise<CommandModule | CommandGroup> }>> = {
  start: { summary: 'run everything in one process, or some roles of a cluster', load: () => import('./commands/start.ts') },
  actors: { summary: 'join one more actor node to a running cluster', load: () => import('./commands/actors.ts') },
  cluster: { summary: 'run a whole cluster on this machine', load: () => import('./commands/cluster.ts') },
  import: { summary: 'load a follower network and posts from files', load: () => import('./commands/import.ts') },
  replay: { summary: 'build read models again from the log, compare, swap', load: () => import('./commands/replay.ts') },
  backup: { summary: 'write a consistent copy of the log and the sessions into one file', load: () => import('./commands/backup.ts') },
  restore: { summary: 'make a data directory of a backup', load: () => import('./commands/restore.ts') },
  log: { summary: 'copy the event log to another place or engine', load: () => import('./commands/log-copy.ts') },
  verify: { summary: 'count faults in the log and the read models', load: () => import('./commands/verify.ts') },
  user: {
    summary: 'list users, open accounts, give passwords, suspend, delete',
    load: async () => (await import('./commands/user.ts')).group,
  },
  post: { summary: 'delete posts of anybody', load: async () => (await import('./commands/post.ts')).group },
  report: {
    summary: 'list and close what users have reported',
    load: async () => (await import('./commands/report.ts')).group,
  },
  registration: { summary: 'say who may open an account', load: () => import('./commands/registration.ts') },
  invitation: {
    summary: 'make, list and end links by which people join',
    load: async () => (await import('./commands/invitation.ts')).group,
  },
  unlock: { summary: 'lift all locks on log-ins', load: () => import('./commands/unlock.ts') },
  load: { summary: 'drive a running system as many people would, and measure', load: () => import('./commands/load.ts') },
  track: { summary: 'follow a stream of messages and show those with some words', load: () => import('./commands/track.ts') },
  schema: { summary: 'print the GraphQL schema for clients', load: () => import('./commands/schema.ts') },
  status: { summary: 'show what runs and how far behind it is', load: () => import('./commands/status.ts') },
};

export async function runCommandLine(argv: readonly string[]): Promise<number> {
  const terminal = openTerminal();
  // The reader of our output may stop early (`| head`). That is no failure.
  process.stdout.on('error', () => undefined);
  process.stderr.on('error', () => undefined);
  const [first] = argv;
  try {
    if (first === '--version' || first === '-v') return printVersion(terminal);
    if (first === undefined || first === '--help' || first === '-h') {
      terminal.print(overview());
      return first === undefined ? 2 : 0;
    }
    if (first === 'help') return await help(argv.slice(1), terminal);
    const { command: module, rest } = await find(argv);
    if ('actions' in module) {
      terminal.print(groupText(module));
      return rest.includes('--help') || rest.includes('-h') ? 0 : 2;
    }
    const given = parseArguments(module.spec, rest);
    if (given.help) {
      terminal.print(helpText(module.spec));
      return 0;
    }
    for (const name of unknownVariables()) terminal.say(`${terminal.red('starling:')} ${unknownVariableText(name)}`);
    const interrupts = watchInterrupts(terminal, systemClock);
    const context: CommandContext = {
      terminal,
      clock: systemClock,
      interrupts,
      // Handed to commands, since a node loads their files for the jobs in them.
      doJob: async ({ name }, args, where) => (await import('./do-job.ts')).doJob({ job: name, arguments: args }, where, context) as never,
    };
    try {
      return await module.run(given, context);
    } catch (error) {
      if (!interrupts.signal.aborted) throw error;
      terminal.say('cancelled');
      return 130;
    } finally {
      interrupts.dispose();
    }
  } catch (error) {
    const usage = error instanceof UsageError || error instanceof ConfigError;
    terminal.say(`${terminal.red('starling:')} ${lineByLine(describeError(error))}`);
    if (usage) terminal.say(`See: starling ${first !== undefined && first in commands ? `${first} ` : ''}--help`);
    return usage ? 2 : 1;
  }
}

async function help(argv: readonly string[], terminal: Terminal): Promise<number> {
  const names = argv.filter((word) => !word.startsWith('-'));
  const command = names.length === 0 ? undefined : (await find(names)).command;
  if (command === undefined) terminal.print(overview());
  else terminal.print('actions' in command ? groupText(command) : helpText(command.spec));
  return 0;
}

/** The command that the first words name, and what follows them. A group where no second word chooses one of its commands. */
async function find([name, ...rest]: readonly string[]): Promise<{ command: CommandModule | CommandGroup; rest: readonly string[] }> {
  const command = await load(name!);
  const [action, ...others] = rest;
  if (!('actions' in command) || action === undefined || action.startsWith('-')) return { command, rest };
  if (Object.hasOwn(command.actions, action)) return { command: command.actions[action]!, rest: others };
  throw new UsageError(`there is no command "${name} ${action}"${hint(action, Object.keys(command.actions), `${name} `)}`);
}

async function load(name: string): Promise<CommandModule | CommandGroup> {
  const command = Object.hasOwn(commands, name) ? commands[name] : undefined;
  if (command !== undefined) return command.load();
  if (name.startsWith('-')) throw new UsageError(`the command comes first, then ${name}: starling start ${name}`);
  throw new UsageError(`there is no command "${name}"${hint(name, Object.keys(commands))}`);
}

function overview(): string {
  const rows = Object.entries(commands).map(([name, { summary }]) => [name, summary] as const);
  return [
    'Starling: an actor-based, event-sourced backend for Twitter-like networks.',
    '',
    'Usage: starling COMMAND [OPTIONS]',
    ...section('Commands', [...rows, ['help [COMMAND]', 'show what a command takes; or COMMAND --help']]),
    ...section('Options', [
      ['--version', 'show the version'],
      ['--help', 'show this help'],
    ]),
  ].join('\n');
}

function groupText({ name, summary, actions }: CommandGroup): string {
  const specs = Object.values(actions).map(({ spec }) => spec);
  const rows = specs.map((spec) => [[spec.name, ...(spec.positionals ?? []).map((each) => each.name)].join(' '), spec.summary] as const);
  return [
    summary,
    '',
    `Usage: starling ${name} ${Object.keys(actions).join('|')} [OPTIONS]`,
    ...section('Commands', rows),
    '',
    'Each shows its options with --help.',
  ].join('\n');
}

function printVersion(terminal: Terminal): number {
  const { version, commit } = readVersion();
  terminal.print(`starling ${version}${commit === '' ? '' : ` (${commit})`}`);
  return 0;
}

/** The message of our own errors says everything. Of others the stack helps. */
function describeError(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  const ours = error.name !== 'Error' && error.name !== 'TypeError' && 'code' in error;
  return ours || 'syscall' in error || error.name === 'Error' ? error.message : (error.stack ?? error.message);
}
