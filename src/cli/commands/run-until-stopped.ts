import type { Config } from '../../config/config.ts';
import { ConfigError } from '../../config/config.ts';
import { userIdOf, userStreamOf } from '../../events/ids.ts';
import { limits } from '../../config/limits.ts';
import { createLogger } from '../../platform/logger.ts';
import { describePlan } from '../../node/cores/plan.ts';
import type { Node } from '../../node/node.ts';
import { roles as allRoles } from '../../config/settings.ts';
import type { CommandContext } from '../command.ts';
import type { OwnNode } from '../../operations/run-node.ts';
import { aborted } from '../terminal/interrupts.ts';
import { duration } from '../terminal/progress.ts';
import type { Terminal } from '../terminal/terminal.ts';

/** Runs the node that the configuration describes until it is told to stop. Resolves with the exit code. */
export async function runUntilStopped(
  configured: Config,
  { terminal, clock, interrupts }: CommandContext,
  { demo: wantsDemo = false } = {},
): Promise<number> {
  const begun = clock.monotonicMs();
  // In a demo there is nothing to hide.
  const config: Config = wantsDemo ? { ...configured, operators: 'everybody' } : configured;
  refuseIncompleteSettings(config);
  const logger = createLogger(config.logLevel);
  const [{ keepsFiles }, { runNode }] = await Promise.all([import('../../node/launch.ts'), import('../../operations/run-node.ts')]);
  terminal.say(`Starling starts${keepsFiles(config, config.roles) ? ` on ${config.dataDirectory}` : ''} …`);
  const plan = config.roles.includes('gateway') ? describePlan(config) : undefined;
  if (plan !== undefined) terminal.say(plan);
  const own = await runNode(config, config.roles, logger);
  const crash = watchCrashes(terminal);
  // A supervisor then starts it again. Without an end, it would refuse everything for ever.
  void own.node.logStopped.then((error) => crash.report(`the event log cannot go on: ${error.message}`));
  void own.node.workerFailed?.then((error) => crash.report(`${error.message}: what was acknowledged is on disk, so start Starling again`));
  try {
    const demo =
      wantsDemo && !interrupts.signal.aborted
        ? await (await import('../../operations/demo/demo.ts')).startDemo(own.node, { signal: interrupts.signal, logger })
        : undefined;
    const more = [...(demo?.welcome ?? []), ...(await missingOperators(own.node, config))];
    if (!interrupts.signal.aborted) welcome(terminal, own.node, config, (clock.monotonicMs() - begun) / 1000, more);
    await Promise.race([aborted(interrupts.signal), crash.happened]);
    terminal.say('Starling stops …');
    await demo?.stop();
  } finally {
    await stopInTime(own, clock.sleep(config.stopDelayMs + limits.stopTimeoutMs));
    crash.dispose();
  }
  terminal.say('stopped');
  return crash.exitCode();
}

/** @throws {ConfigError} when this node could not find the rest of its system. */
function refuseIncompleteSettings({ roles, logEngine, natsUrl, databaseUrl }: Config): void {
  if (roles.length === allRoles.length) return;
  const refuse = (what: string): never => {
    throw new ConfigError(`--roles: a node with ${roles.join(', ')} alone ${what}`);
  };
  if (natsUrl === undefined) refuse('needs NATS_URL, over which it finds the others');
  if (logEngine === 'lmdb') refuse('needs an event log that others reach: --log jetstream, or eventstoredb');
  if (roles.some((role) => role !== 'actors') && databaseUrl === undefined) refuse('needs DATABASE_URL, the PostgreSQL that all share');
}

function welcome(terminal: Terminal, { id, roles, url }: Node, config: Config, seconds: number, more: readonly string[]): void {
  const role = roles.length === allRoles.length ? '' : `: node ${id}, ${roles.join(' + ')}`;
  const ready = `${terminal.bold('Starling is ready')} ${terminal.dim(`(${duration(seconds)})`)}${role}`;
  if (url === undefined) return terminal.print(ready);
  const lines = [
    ready,
    '',
    // Passkeys work under a name alone.
    `  Site       ${url.replace('//127.0.0.1:', '//localhost:')}/`,
    `  GraphiQL   ${url}/graphiql`,
    `  GraphQL    ${url}/graphql  (HTTP and WebSocket)`,
    `  Health     ${url}/healthz  and ${url}/readyz`,
    `  Metrics    ${url}/metrics`,
    `  Memory     up to ${config.timelineMemoryMb} MB for timelines, ${Math.min(config.postsMemoryMb, config.timelineMemoryMb)} of them for posts  (--timeline-memory)`,
    '',
    'A first query to try:',
    `  curl -s ${url}/graphql -H 'content-type: application/json' -d '{"query":"{ publicTimeline(first: 5) { edges { node { author { handle } text createdAt } } } }"}'`,
    ...(more.length > 0 ? ['', ...more] : []),
    '',
    'Ctrl-C stops it.',
  ];
  for (const line of lines) terminal.print(line);
}

/** Says whom the settings name as an operator, and nobody is. */
async function missingOperators({ log, url }: Node, { operators }: Config): Promise<string[]> {
  if (operators === 'everybody' || url === undefined) return [];
  const heads = await Promise.all(operators.map((handle) => log.head(userStreamOf(userIdOf(handle, log.namespace))))).catch(() => []);
  const missing = operators.filter((_, index) => heads[index] === 'no-stream');
  return missing.map((handle) => `--operators names "${handle}", and nobody has that handle: npx starling user create ${handle}`);
}

interface CrashWatch {
  readonly happened: Promise<void>;
  /** Shows the message and ends the process in order, with exit code 1. */
  report(message: string): void;
  exitCode(): number;
  dispose(): void;
}

/** An error that nobody caught is a bug, and is reported. */
function watchCrashes(terminal: Terminal): CrashWatch {
  let exitCode = 0;
  let crashed: () => void = () => undefined;
  const happened = new Promise<void>((resolve) => (crashed = resolve));
  const report = (message: string): void => {
    exitCode = 1;
    terminal.say(`${terminal.red('starling:')} ${message}`);
    crashed();
  };
  const onError = (error: unknown): void => report(`a bug: ${error instanceof Error ? (error.stack ?? error.message) : String(error)}`);
  process.on('uncaughtException', onError);
  process.on('unhandledRejection', onError);
  return {
    happened,
    report,
    exitCode: () => exitCode,
    dispose: () => {
      process.off('uncaughtException', onError);
      process.off('unhandledRejection', onError);
    },
  };
}

async function stopInTime(own: OwnNode, timeout: Promise<void>): Promise<void> {
  const hasStopped = await Promise.race([own.stop().then(() => true), timeout.then(() => false)]);
  if (!hasStopped)
    throw new Error(
      `stopping took more than ${limits.stopTimeoutMs / 1000} s: what was acknowledged is on disk, the rest is left as it is`,
    );
}
