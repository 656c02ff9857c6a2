import { systemClock } from '../platform/clock.ts';
import { ConfigError, unknownVariables } from '../config/config.ts';
import { readVersion } from '../platform/version.ts';
import { UsageError } from '../config/usage-error.ts';
import { hideCredentials, helpText, parseArguments, section, unknownVariableText } from './terminal/arguments.ts';
import { hint } from '../text/spelling-hint.ts';
import type { CommandContext, CommandGroup, CommandModule } from './command.ts';
import { watchInterrupts } from './terminal/interrupts.ts';
import { openTerminal, type Terminal } from './terminal/terminal.ts';
import { sanitizeLines } from '../text/control-characters.ts';

export const commands: Readonly<Record<string, { readonly summary: string; load(): Promise<CommandModule | CommandGroup> }>> = {
  start: { summary: 'start a complete server, or one node of a cluster', load: () => import('./commands/start.ts') },
  setup: { summary: 'print a one-time link to set up the site in a browser', load: () => import('./commands/setup.ts') },
  actors: { summary: 'add an actor node to a running cluster', load: () => import('./commands/actors.ts') },
  cluster: { summary: 'run a whole cluster on this machine', load: () => import('./commands/cluster.ts') },
  import: { summary: 'import archives, follows and posts from files', load: () => import('./commands/import.ts') },
  replay: { summary: 'rebuild the read models from the event log', load: () => import('./commands/replay.ts') },
  backup: { summary: 'back up the event log, state tables, images and site key to one file', load: () => import('./commands/backup.ts') },
  restore: { summary: 'restore a backup into an empty data directory or cluster', load: () => import('./commands/restore.ts') },
  'mark-restored': { summary: 'prepare a system that was restored with other tools', load: () => import('./commands/mark-restored.ts') },
  erase: { summary: 'permanently erase deleted content, now or on a schedule', load: () => import('./commands/erase.ts') },
  recover: {
    summary: 'create a new system from a backup or a log, as it was at an earlier time',
    load: () => import('./commands/recover.ts'),
  },
  move: { summary: 'move a whole system between a data directory and a cluster', load: () => import('./commands/move.ts') },
  log: {
    summary: 'repair the event log, or copy it to another location or engine',
    load: async () => (await import('./commands/log.ts')).group,
  },
  media: { summary: 'repair media files from a backup', load: async () => (await import('./commands/media.ts')).group },
  verify: { summary: 'check the event log and the read models for inconsistencies', load: () => import('./commands/verify.ts') },
  user: {
    summary: 'list, create, suspend, export and delete accounts, and reset passwords',
    load: async () => (await import('./commands/user.ts')).group,
  },
  operator: { summary: 'list, add and remove operators', load: async () => (await import('./commands/operator.ts')).group },
  post: { summary: "delete any user's post", load: async () => (await import('./commands/post.ts')).group },
  report: {
    summary: 'list and close reports',
    load: async () => (await import('./commands/report.ts')).group,
  },
  registration: { summary: 'set who can sign up', load: () => import('./commands/registration.ts') },
  'members-only': { summary: 'set whether only members can read the site', load: () => import('./commands/members-only.ts') },
  invitation: {
    summary: 'create, list and revoke invitation links',
    load: async () => (await import('./commands/invitation.ts')).group,
  },
  federation: {
    summary: 'check federation, and block or allow other servers',
    load: async () => (await import('./commands/federation.ts')).group,
  },
  webhook: { summary: 'resend or skip webhook events', load: async () => (await import('./commands/webhook.ts')).group },
  outbound: {
    summary: 'let a recovered system send email, Web Push and webhooks',
    load: async () => (await import('./commands/outbound.ts')).group,
  },
  extension: { summary: "remove an extension's rule and tables", load: async () => (await import('./commands/extension.ts')).group },
  unlock: { summary: 'clear all login lockouts', load: () => import('./commands/unlock.ts') },
  load: { summary: 'run a load test against a running server', load: () => import('./commands/load.ts') },
  events: { summary: 'print the events of all users or of one, and follow new ones', load: () => import('./commands/events.ts') },
  commits: { summary: 'print the stored commits of a user or of a site-wide stream', load: () => import('./commands/commits.ts') },
  track: { summary: 'print live posts that match keywords', load: () => import('./commands/track.ts') },
  schema: { summary: 'print the GraphQL schema', load: () => import('./commands/schema.ts') },
  status: { summary: 'show the health of the nodes, the event log and the read models', load: () => import('./commands/status.ts') },
};

export async function runCommandLine(argv: readonly string[]): Promise<number> {
  const terminal = openTerminal();
  // A closed pipe, as with `| head`, is not an error.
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
    for (const name of unknownVariables()) terminal.notice(`${terminal.red('starling:')} ${unknownVariableText(name)}`);
    const interrupts = watchInterrupts(terminal, systemClock);
    const context: CommandContext = {
      terminal,
      clock: systemClock,
      interrupts,
      // Injected rather than imported by each command, so that the code is loaded only when a command runs an operation.
      doOperation: async ({ name }, args, where) =>
        (await import('./run-operation.ts')).runOperation({ job: name, arguments: args }, where, context) as never,
    };
    try {
      return await module.run(given, context);
    } catch (error) {
      if (!interrupts.signal.aborted) throw error;
      terminal.notice('cancelled');
      return 130;
    } finally {
      interrupts.dispose();
    }
  } catch (error) {
    const usage = error instanceof UsageError || error instanceof ConfigError;
    terminal.notice(`${terminal.red('starling:')} ${sanitizeLines(describeError(error))}`);
    if (usage) terminal.notice(`See: starling ${first !== undefined && first in commands ? `${first} ` : ''}--help`);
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

/** Finds the command that `argv` starts with, and returns the remaining arguments. Returns the group if no subcommand is given. */
async function find([name, ...rest]: readonly string[]): Promise<{ command: CommandModule | CommandGroup; rest: readonly string[] }> {
  const command = await load(name!);
  const original = 'actions' in command ? command.originalAction : undefined;
  const at = original && rest[0]?.startsWith('-') ? Math.max(0, rest.indexOf(original)) : 0;
  const [action, others] = [rest[at], rest.toSpliced(at, 1)];
  if (!('actions' in command) || action === undefined || action.startsWith('-')) return { command, rest };
  if (Object.hasOwn(command.actions, action)) return { command: command.actions[action]!, rest: others };
  throw new UsageError(`unknown command "${name} ${hideCredentials(action)}"${hint(action, Object.keys(command.actions), `${name} `)}`);
}

async function load(name: string): Promise<CommandModule | CommandGroup> {
  const command = Object.hasOwn(commands, name) ? commands[name] : undefined;
  if (command !== undefined) return command.load();
  const shown = hideCredentials(name);
  if (name.startsWith('-')) throw new UsageError(`put the command before ${shown}, as in: starling start ${shown}`);
  throw new UsageError(`unknown command "${shown}"${hint(name, Object.keys(commands))}`);
}

function overview(): string {
  const rows = Object.entries(commands).map(([name, { summary }]) => [name, summary] as const);
  return [
    'Starling: an actor-based, event-sourced backend for Twitter-like networks.',
    '',
    'Usage: starling COMMAND [OPTIONS]',
    ...section('Commands', [...rows, ['help [COMMAND]', "show a command's options; the same as COMMAND --help"]]),
    ...section('Options', [
      ['--version', 'show the version'],
      ['--help', 'show this help'],
    ]),
  ].join('\n');
}

function groupText({ name, summary, actions, originalAction }: CommandGroup): string {
  const specs = Object.values(actions).map(({ spec }) => spec);
  const rows = specs.map((spec) => {
    const positionals = (spec.positionals ?? []).map((each) => (each.optional ? `[${each.name}]` : each.name));
    return [[spec.name, ...positionals].join(' '), spec.summary] as const;
  });
  return [
    summary,
    '',
    `Usage: starling ${name} ${Object.keys(actions).join('|')} [ARGUMENTS] [OPTIONS]`,
    ...section('Commands', rows),
    '',
    'Add --help to a command to see its options.',
    ...(originalAction ? ['', helpText(actions[originalAction]!.spec)] : []),
  ].join('\n');
}

function printVersion(terminal: Terminal): number {
  const { version, commit } = readVersion();
  terminal.print(`starling ${version}${commit === '' ? '' : ` (${commit})`}`);
  return 0;
}

/** Returns the message of an expected error, and the stack trace of an unexpected one. */
function describeError(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  const isExpected = error.name !== 'Error' && error.name !== 'TypeError' && 'code' in error;
  return isExpected || 'syscall' in error || error.name === 'Error' ? error.message : (error.stack ?? error.message);
}
