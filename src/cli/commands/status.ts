import { readConfig } from '../../config/config.ts';
import { controlSocketOf } from '../../platform/disk/data-directory.ts';
import { holderOf } from '../../platform/disk/directory-lock.ts';
import { createLogger } from '../../platform/logger.ts';
import { shardCount } from '../../transport/subjects.ts';
import { serverSettings } from '../../config/settings.ts';
import { section } from '../terminal/arguments.ts';
import { UsageError } from '../../config/usage-error.ts';
import type { Arguments, CommandSpec } from '../terminal/arguments.ts';
import type { ClusterReport } from '../../operations/status/cluster-status.ts';
import type { CommandContext } from '../command.ts';
import { NotRunning, requestJob } from '../../operations/control/client.ts';
import { duration } from '../terminal/progress.ts';
import type { LogStatus, NodeStatus, StatusReport } from '../../operations/status/node-status.ts';
import type { PictureStatus } from '../../network/reporting/dashboard/picture-status.ts';

/** How long `status` waits for the node: longer than the node needs to notice that its log or database is away. */
const statusSilentMs = 30_000;

export const spec: CommandSpec = {
  name: 'status',
  summary: 'Show what runs on the data directory, or in the cluster, and how far the read models are behind.',
  options: {
    json: { description: 'as JSON, for programs' },
    watch: { description: 'again and again, with what happens to nodes, until Ctrl-C' },
  },
  settings: ['data', 'log', 'space'],
  environment: [...serverSettings, 'media'],
  notes: [
    'Where nothing runs on ./data, NATS_URL says which cluster to look at, and DATABASE_URL where its read models are. Its event log is jetstream unless --log or STARLING_LOG says otherwise. With --data or STARLING_DATA, only what runs there is shown.',
    'Exit code: 0 all is well, 1 nothing runs, or there is a problem, which it names. A copy of the event log that does not answer is a warning.',
    'Failures of mail, Web Push, picture uploads and the identity provider are listed with their reason, under DEGRADED if they are current. They do not change the exit code.',
  ],
};

export async function run(given: Arguments, context: CommandContext): Promise<number> {
  if (!given.switches.has('watch')) return show(given, context, () => undefined);
  if (given.switches.has('json')) throw new UsageError('--watch is for people, and --json for programs: choose one');
  const { watchStatus } = await import('../terminal/watch-status.ts');
  return watchStatus(context, (terminal, onNodes) => show(given, { ...context, terminal }, onNodes));
}

/** Looks once. `onNodes` is told which nodes there are. */
async function show(given: Arguments, context: CommandContext, onNodes: (nodes: readonly NodeStatus[]) => void): Promise<number> {
  const { terminal, interrupts } = context;
  const config = readConfig(given.flags);
  const json = given.switches.has('json');
  let report: StatusReport;
  try {
    const request = { job: 'status', arguments: {} } as const;
    report = (await requestJob(await controlSocketOf(config.dataDirectory), request, {
      signal: interrupts.signal,
      report: () => undefined,
      silentMs: statusSilentMs,
    })) as StatusReport;
  } catch (error) {
    if (!(error instanceof NotRunning)) throw error;
    const pid = await holderOf(config.dataDirectory).catch(() => undefined);
    if (pid === undefined && config.natsUrl !== undefined && !config.dataDirectoryGiven) return showCluster(given, context, onNodes);
    if (json) terminal.print(JSON.stringify({ running: false, starting: pid !== undefined, healthy: false }));
    else
      terminal.print(
        pid === undefined
          ? `no Starling runs on ${config.dataDirectory}`
          : `the Starling with pid ${pid} is starting or stopping on ${config.dataDirectory}`,
      );
    return 1;
  }
  onNodes(report.nodes);
  if (json) terminal.print(JSON.stringify({ running: true, ...report }, null, 2));
  else for (const line of nodeTable(report)) terminal.print(line);
  return report.healthy ? 0 : 1;
}

async function showCluster(
  given: Arguments,
  { terminal, clock, interrupts }: CommandContext,
  onNodes: (nodes: readonly NodeStatus[]) => void,
): Promise<number> {
  // Beside the answer only warnings are worth a line.
  const config = readConfig(given.flags, undefined, true, { log: 'jetstream' });
  const logger = createLogger(config.logLevel);
  const { readClusterStatus } = await import('../../operations/status/cluster-status.ts');
  const report = await readClusterStatus({ ...config, natsUrl: config.natsUrl ?? [] }, { clock, logger }, interrupts.signal);
  onNodes(report.nodes);
  if (given.switches.has('json')) terminal.print(JSON.stringify({ running: report.nodes.length > 0, ...report }, null, 2));
  else for (const line of clusterTable(report)) terminal.print(line);
  return report.healthy ? 0 : 1;
}

const count = (value: number): string => Math.round(value).toLocaleString('en-US');

function nodeTable(report: StatusReport): string[] {
  const { node, gateway, transport, log, actors } = report;
  const rows: (readonly [string, string])[] = [
    ['node', `${node.id}, pid ${node.pid}, ${node.roles.join(' + ') || 'no role'}, up ${duration(node.uptimeSeconds)}`],
    ['gateway', gateway === null ? 'none' : `${gateway.url}, ${count(gateway.subscribers)} subscriptions`],
    ['transport', `${transport.name}${transport.connected ? '' : ', not connected'}`],
    ['event log', describeLog(log)],
    ['actors', `${count(actors.active)} active, ${count(actors.waiting)} commands waiting, ${count(actors.commandsPerSecond)} commands/s`],
  ];
  return table(rows, report);
}

function clusterTable(report: ClusterReport): string[] {
  const { log, nodes } = report;
  const sum = (figure: 'shards' | 'activeActors' | 'commandsPerSecond') => count(nodes.reduce((total, node) => total + node[figure], 0));
  const rows: (readonly [string, string])[] = [
    ['event log', describeLog(log)],
    ['actors', `${sum('activeActors')} active, ${sum('commandsPerSecond')} commands/s`],
    ['shards', `${sum('shards')} of ${shardCount} are served`],
  ];
  return table(rows, report);
}

function describeLog({ commits, position, copies }: LogStatus): string {
  const answering = copies === null ? '' : `, ${copies.all - copies.silent.length} of ${copies.all} copies answer`;
  return `${count(commits)} commits, at ${position ?? 'its start'}${answering}`;
}

function describePictures({ stored, store, away }: PictureStatus): string {
  const amount = stored ? `${count(stored.count)} with ${count(Math.ceil(stored.bytes / 1e6))} MB` : 'not counted';
  if (store === null) return `${amount}; no store is named here (STARLING_MEDIA)`;
  return `${amount}, in ${store}${away === null ? '' : ', which is AWAY'}`;
}

function describeExemptions({ rateLimitExemptions }: Pick<StatusReport, 'rateLimitExemptions'>): string[] {
  const { accounts = [], createdBefore } = rateLimitExemptions ?? {};
  const rows: [string, string][] = [];
  if (accounts.length > 0) rows.push(['by an operator', accounts.join(', ')]);
  if (createdBefore) rows.push(['by the upgrade', `accounts created before ${createdBefore}, until you set --rates`]);
  return rows.length > 0 ? section('Exempt from rate limits', rows) : [];
}

function nameOfHolder(nodes: readonly NodeStatus[], id: string): string {
  return nodes.find((node) => node.id === id)?.name ?? id;
}

function table(rows: readonly (readonly [string, string])[], report: Omit<ClusterReport, 'healthy' | 'log'>): string[] {
  const projections = report.projections?.map((projection) => {
    const state =
      projection.stoppedBy !== null
        ? `STOPPED: ${projection.stoppedBy}`
        : projection.rebuilding
          ? 'being rebuilt'
          : projection.lagEvents === 0
            ? 'up to date'
            : `${count(projection.lagEvents)} events behind`;
    const holder = projection.heldBy === null ? 'applied by nobody' : `applied by ${nameOfHolder(report.nodes, projection.heldBy)}`;
    return [projection.name, `${state}, ${count(projection.eventsPerSecond)} events/s, ${holder}`] as const;
  });
  // Always in the same order, so that one can watch a node.
  const nameOf = (node: NodeStatus) => node.name ?? node.id;
  const sorted = report.nodes.toSorted((a, b) => nameOf(a).localeCompare(nameOf(b), 'en', { numeric: true }));
  const nodes = sorted.map((node) => {
    const actors = node.roles.includes('actors')
      ? `, ${node.shards} shards, ${count(node.activeActors)} actors, ${count(node.commandsPerSecond)} commands/s`
      : '';
    return [
      nameOf(node),
      `${node.pid === undefined ? '' : `pid ${node.pid}, `}${node.roles.join(' + ') || 'no role'}${node.phase === 'serving' ? '' : `, ${node.phase}`}${actors}`,
    ] as const;
  });
  return [
    ...section('System', report.pictures ? [...rows, ['pictures', describePictures(report.pictures)]] : rows),
    ...(nodes.length > 0
      ? section('Nodes', nodes)
      : ['', 'no node is heard: does one run, and is the space (--space, STARLING_SPACE) the same?']),
    ...(projections ? section('Read models', projections) : ['', 'DATABASE_URL does not say where the read models are']),
    ...describeExemptions(report),
    '',
    ...verdict(report),
  ].slice(1);
}

function verdict({
  problems,
  warnings,
  dependencyFailures = [],
}: Pick<ClusterReport, 'problems' | 'warnings' | 'dependencyFailures'>): string[] {
  const sentences = [...problems, ...warnings].map((sentence) => `  ${sentence}`);
  if (sentences.length === 0) return ['all is well'];
  if (problems.length > 0) return ['NOT WELL', ...sentences];
  return [dependencyFailures.some(({ severity }) => severity === 'problem') ? 'DEGRADED' : 'everything works, but', ...sentences];
}
