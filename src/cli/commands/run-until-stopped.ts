import { ConfigError, type Config } from '../../config/config.ts';
import { limits } from '../../config/limits.ts';
import { createLogger } from '../../platform/logger.ts';
import { describePlan } from '../../node/cores/plan.ts';
import type { Node } from '../../node/node.ts';
import { roles as allRoles, settings, type SettingName } from '../../config/settings.ts';
import { demoInternetAccess } from '../../config/internet-access.ts';
import type { CommandContext } from '../command.ts';
import type { LocalNode } from '../../operations/run-node.ts';
import { findLocalCluster } from '../../operations/cluster/local-cluster.ts';
import { describeSetup } from '../output/setup.ts';
import { aborted } from '../terminal/interrupts.ts';
import { duration } from '../terminal/progress.ts';
import type { Terminal } from '../terminal/terminal.ts';
import { requireClusterSettings } from '../../config/cluster-settings.ts';
import { describeFederation } from '../output/federation.ts';
import { availableMemory } from '../../platform/machine-memory.ts';

/** Runs a node until the process is interrupted or crashes. Returns the exit code. */
export async function runUntilStopped(
  configured: Config,
  { terminal, clock, interrupts }: CommandContext,
  { demo: wantsDemo = false } = {},
): Promise<number> {
  const startedAt = clock.monotonicMs();
  if (wantsDemo && configured.backendOnly) throw new ConfigError('--demo: the demo is a public site, so it cannot run with --backend-only');
  if (wantsDemo && configured.federation)
    throw new ConfigError('--demo: anyone can log in to the simulated accounts, so the demo cannot run with --federation');
  // A demo makes the operations dashboard public.
  const given: Config = wantsDemo
    ? { ...configured, operators: 'everybody', internetAccess: demoInternetAccess(configured.internetAccess) }
    : configured;
  requireClusterSettings(given);
  const logger = createLogger(given.logLevel);
  const [{ needsPersistentDirectory }, { runNode }] = await Promise.all([
    import('../../node/launch.ts'),
    import('../../operations/run-node.ts'),
  ]);
  terminal.notice(`Starting Starling${needsPersistentDirectory(given, given.roles) ? ` on ${given.dataDirectory}` : ''} …`);
  const plan = given.roles.includes('gateway') ? describePlan(given) : undefined;
  if (plan !== undefined) terminal.notice(plan);
  const running = await runNode(given, given.roles, logger);
  const { config } = running;
  const crash = watchCrashes(terminal);
  const stopping = AbortSignal.any([interrupts.signal, crash.signal]);
  // Exit so that a supervisor can restart the process. Otherwise the node would reject every command from now on.
  void running.node.logFailed.then((error) => crash.report(`the event log has failed: ${error.message}`));
  void running.node.workerFailed?.then((error) =>
    crash.report(`${error.message}. All acknowledged writes are on disk. Start Starling again.`),
  );
  try {
    // Without a terminal, the log shows the progress, and the banner gives a supervisor the URL to probe meanwhile.
    const { describeUnfinishedLoad, showInitialLoad } = await import('../output/initial-load.ts');
    if (terminal.motion) await showInitialLoad(running.node, terminal, stopping);
    const demo = wantsDemo && !stopping.aborted ? await loadDemo(running.node, interrupts.signal) : undefined;
    const extraLines = [
      ...describeKept(running.kept),
      ...(demo?.welcome ?? []),
      ...(await missingOperators(running.node, config)),
      ...(wantsDemo ? [] : await offerSetup(running, config, stopping)),
      ...(await describeUnfinishedLoad(running.node)),
    ];
    if (!stopping.aborted) printBanner(terminal, running.node, config, (clock.monotonicMs() - startedAt) / 1000, extraLines);
    await aborted(stopping);
    terminal.notice('Stopping Starling …');
    await demo?.stop();
  } finally {
    await stopWithTimeout(running, clock.sleep(config.stopDelayMs + limits.stopTimeoutMs));
    crash.dispose();
  }
  terminal.notice('stopped');
  return crash.exitCode();
}

function describeKept(kept: LocalNode['kept']): string[] {
  const assignments = kept
    .filter(({ name }) => name !== 'operators')
    .map(({ name, value }) => `${settings[name as SettingName].environment}=${value}`);
  return assignments.length === 0 ? [] : [`Remembered from an earlier start: ${assignments.join(' ')}`];
}

async function loadDemo(node: Node, signal: AbortSignal) {
  const [{ openDemoSite }, { startDemo }, { openStudio }] = await Promise.all([
    import('../../operations/demo/open-site.ts'),
    import('../../operations/demo/demo.ts'),
    import('../../operations/demo/studio.ts'),
  ]);
  return startDemo(node, {
    signal,
    logger: node.logger,
    openSite: () => openDemoSite(node),
    openStudio: (stopping) => openStudio(node, stopping),
  });
}

const videoNeedsMemory = `  Video      off, and so is audio, because transcoding needs a machine with ${limits.videoMemoryBytesMin / 2 ** 20} MiB of memory  (--ffmpeg)`;

function printBanner(
  terminal: Terminal,
  { id, roles, url, directory }: Node,
  config: Config,
  seconds: number,
  extraLines: readonly string[],
): void {
  const role = roles.length === allRoles.length ? '' : `: node ${id}, ${roles.join(' + ')}`;
  const ready = `${terminal.bold('Starling is ready')} ${terminal.dim(`(${duration(seconds)})`)}${role}`;
  if (url === undefined) return terminal.print(ready);
  // Passkeys require a host name, not an IP address.
  const site = config.publicUrl ?? url.replace('//127.0.0.1:', '//localhost:');
  const authorization = config.backendOnly ? ` -H 'authorization: Bearer SERVER_KEY'` : '';
  const lines = [
    ready,
    '',
    config.backendOnly ? `  Moderation ${site}/moderation` : `  Site       ${site}/`,
    ...(config.backendOnly ? [] : [`  Dashboard  ${site}/machine-room`]),
    `  GraphiQL   ${url}/graphiql`,
    `  GraphQL    ${url}/graphql  (HTTP and WebSocket)`,
    ...describeFederation(config, directory.path),
    `  Health     ${url}/healthz  and ${url}/readyz`,
    `  Metrics    ${url}/metrics`,
    `  Memory     up to ${config.timelineMemoryMb} MB for timelines, including ${Math.min(config.postsMemoryMb, config.timelineMemoryMb)} MB for posts  (--timeline-memory)`,
    ...(config.ffmpeg === undefined && availableMemory() < limits.videoMemoryBytesMin ? [videoNeedsMemory] : []),
    '',
    'A first query to try:',
    `  curl -s ${url}/graphql${authorization} -H 'content-type: application/json' -d '{"query":"{ publicTimeline(first: 5) { edges { node { author { handle } text createdAt } } } }"}'`,
    ...(extraLines.length > 0 ? ['', ...extraLines] : []),
    '',
    'Ctrl-C stops it.',
  ];
  for (const line of lines) terminal.print(line);
}

async function offerSetup({ node, runOperation }: LocalNode, config: Config, signal: AbortSignal): Promise<string[]> {
  // `starling cluster` prints one link for all its gateways.
  if (node.url === undefined || signal.aborted || (await findLocalCluster(config.dataDirectory))) return [];
  return describeSetup({ ...config, dataDirectory: node.directory.path }, (request) =>
    runOperation(request, { signal, report: () => undefined }),
  );
}

/** Returns a hint for each configured operator who has no account yet. */
async function missingOperators({ log, url }: Node, { operators }: Config): Promise<string[]> {
  if (operators === 'everybody' || url === undefined) return [];
  const { readEveryHolder } = await import('../../network/identity/handles/from-log.ts');
  const holders = await Promise.all(operators.map((handle) => readEveryHolder(log, handle))).catch(() => []);
  const missing = operators.filter((_, index) => holders[index]?.length === 0);
  return missing.map((handle) => `The operator "${handle}" has no account yet. Create it with: npx starling user create ${handle}`);
}

interface CrashWatch {
  readonly signal: AbortSignal;
  /** Prints the message and starts a graceful shutdown with exit code 1. */
  report(message: string): void;
  exitCode(): number;
  dispose(): void;
}

/** Reports uncaught errors, which are always bugs. */
function watchCrashes(terminal: Terminal): CrashWatch {
  let exitCode = 0;
  const crashed = new AbortController();
  const report = (message: string): void => {
    exitCode = 1;
    terminal.notice(`${terminal.red('starling:')} ${message}`);
    crashed.abort();
  };
  const onError = (error: unknown): void =>
    report(`internal error: ${error instanceof Error ? (error.stack ?? error.message) : String(error)}`);
  process.on('uncaughtException', onError);
  process.on('unhandledRejection', onError);
  return {
    signal: crashed.signal,
    report,
    exitCode: () => exitCode,
    dispose: () => {
      process.off('uncaughtException', onError);
      process.off('unhandledRejection', onError);
    },
  };
}

async function stopWithTimeout(running: LocalNode, timeout: Promise<void>): Promise<void> {
  const hasStopped = await Promise.race([running.stop().then(() => true), timeout.then(() => false)]);
  if (!hasStopped) throw new Error(`shutdown timed out after ${limits.stopTimeoutMs / 1000} s. All acknowledged writes are on disk.`);
}
