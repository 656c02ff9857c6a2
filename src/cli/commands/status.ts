import { counted } from '../../text/counted.ts';
import { readConfig } from '../../config/config.ts';
import { controlSocketOf } from '../../platform/disk/data-directory.ts';
import { findLockHolder } from '../../platform/disk/directory-lock.ts';
import { createLogger } from '../../platform/logger.ts';
import { shardCount } from '../../transport/subjects.ts';
import { serverSettings } from '../../config/settings.ts';
import { section, type Arguments, type CommandSpec } from '../terminal/arguments.ts';
import { UsageError } from '../../config/usage-error.ts';
import type { ClusterReport } from '../../operations/status/cluster-status.ts';
import type { CommandContext } from '../command.ts';
import { NotRunning, requestOperation } from '../../operations/control/client.ts';
import { duration } from '../terminal/progress.ts';
import type { LogStatus, NodeStatus } from '../../node/findings/cluster.ts';
import type { StatusReport } from '../../operations/status/node-status.ts';
import type { MediaStatus } from '../../network/monitoring/dashboard/media-status.ts';
import { findLocalCluster, localClusterSettings } from '../../operations/cluster/local-cluster.ts';
import { describeErasureStatus } from '../output/erasure.ts';
import { describeStorage } from '../output/storage.ts';
import { describeBackups } from '../output/backup-status.ts';

/** This is longer than a node needs to detect that its log or database is unavailable. */
const statusTimeoutMs = 30_000;

export const spec: CommandSpec = {
  name: 'status',
  summary: 'Show the health of a server or cluster: its nodes, its event log and the lag of its read models.',
  options: {
    json: { description: 'print the status as JSON' },
    'health-check': { description: 'do not let damaged data change the exit code; use it for the health checks of containers' },
    watch: { description: 'refresh continuously and list recent node events, until you press Ctrl-C' },
  },
  settings: ['data', 'log', 'space'],
  environment: [...serverSettings, 'media'],
  notes: [
    'By default, the command queries the server that is running on ./data. If there is none, it inspects the cluster at NATS_URL and the read models at DATABASE_URL, and --log defaults to jetstream. If you set --data or STARLING_DATA, it queries only the server or "starling cluster" on that directory.',
    'The exit code is 0 if the system is healthy, and 1 if it is not running or has a problem, such as damaged data. Low disk space, a failing backup and an unreachable replica of the event log are only warnings.',
    'Failures of email, Web Push, the webhook, image uploads and the identity provider are listed with their cause, under DEGRADED if they are ongoing. They do not change the exit code.',
  ],
};

export async function run(args: Arguments, context: CommandContext): Promise<number> {
  if (!args.switches.has('watch')) return show(args, context, () => undefined);
  if (args.switches.has('json')) throw new UsageError('--watch and --json cannot be used together');
  const { watchStatus } = await import('../terminal/watch-status.ts');
  return watchStatus(context, (terminal, onNodes) => show(args, { ...context, terminal }, onNodes));
}

/** Prints the status once, and passes the list of nodes to `onNodes`. */
async function show(args: Arguments, context: CommandContext, onNodes: (nodes: readonly NodeStatus[]) => void): Promise<number> {
  const { terminal, interrupts } = context;
  const config = readConfig(args.flags);
  const json = args.switches.has('json');
  let report: StatusReport;
  try {
    const request = { job: 'status', arguments: {} } as const;
    report = (await requestOperation(await controlSocketOf(config.dataDirectory), request, {
      signal: interrupts.signal,
      report: () => undefined,
      idleTimeoutMs: statusTimeoutMs,
    })) as StatusReport;
  } catch (error) {
    if (!(error instanceof NotRunning)) throw error;
    const pid = await findLockHolder(config.dataDirectory).catch(() => undefined);
    if (pid === undefined && config.natsUrl !== undefined && !config.dataDirectoryGiven) return showCluster(args, context, onNodes);
    // The directory of "starling cluster" is locked by its supervisor, which is not a node.
    if (pid !== undefined && (await findLocalCluster(config.dataDirectory))?.directory === config.dataDirectory)
      return showCluster({ ...args, flags: { ...(await localClusterSettings(config.dataDirectory)), ...args.flags } }, context, onNodes);
    if (json) terminal.print(JSON.stringify({ running: false, starting: pid !== undefined, healthy: false }));
    else
      terminal.print(
        pid === undefined
          ? `Starling is not running on ${config.dataDirectory}`
          : `Starling (pid ${pid}) is starting or stopping on ${config.dataDirectory}`,
      );
    return 1;
  }
  onNodes(report.nodes);
  if (json) terminal.print(JSON.stringify({ running: true, ...report }, null, 2));
  else for (const line of nodeTable(report)) terminal.print(line);
  return exitCode(report, args);
}

async function showCluster(
  args: Arguments,
  { terminal, clock, interrupts }: CommandContext,
  onNodes: (nodes: readonly NodeStatus[]) => void,
): Promise<number> {
  // Only warnings are logged, so that the status stands out.
  const config = readConfig(args.flags, undefined, true, { log: 'jetstream' });
  const logger = createLogger(config.logLevel);
  const { readClusterStatus } = await import('../../operations/status/cluster-status.ts');
  const report = await readClusterStatus({ ...config, natsUrl: config.natsUrl ?? [] }, { clock, logger }, interrupts.signal);
  onNodes(report.nodes);
  if (args.switches.has('json')) terminal.print(JSON.stringify({ running: report.nodes.length > 0, ...report }, null, 2));
  else for (const line of clusterTable(report)) terminal.print(line);
  return exitCode(report, args);
}

function exitCode({ healthy, operational }: Pick<StatusReport, 'healthy' | 'operational'>, { switches }: Arguments): number {
  return (switches.has('health-check') ? operational : healthy) ? 0 : 1;
}

const count = (value: number): string => Math.round(value).toLocaleString('en-US');

function nodeTable(report: StatusReport): string[] {
  const { node, gateway, transport, log, actors } = report;
  const rows: (readonly [string, string])[] = [
    ['node', `${node.id}, pid ${node.pid}, ${node.roles.join(' + ') || 'no role'}, up ${duration(node.uptimeSeconds)}`],
    ['gateway', gateway === null ? 'none' : `${gateway.url}, ${counted(gateway.subscribers, 'subscription')}`],
    ['transport', `${transport.name}${transport.connected ? '' : ', not connected'}`],
    ['event log', describeLog(log)],
    [
      'actors',
      `${count(actors.active)} active, ${counted(actors.waiting, 'command')} waiting, ${count(actors.commandsPerSecond)} commands/s`,
    ],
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

function describeLog(log: LogStatus | null): string {
  if (log === null) return 'UNAVAILABLE';
  const { commits, position, copies } = log;
  const stream = copies?.stream === undefined ? '' : `, NATS stream ${copies.stream}`;
  const replicas = copies === null ? '' : `${stream}, ${copies.all - copies.silent.length} of ${copies.all} replicas reachable`;
  return `${counted(commits, 'commit')}${position ? `, latest position ${position}` : ''}${replicas}`;
}

function describeImages({ stored, store, away }: MediaStatus): string {
  const amount = stored ? `${count(stored.count)} (${count(Math.ceil(stored.bytes / 1e6))} MB)` : 'not counted';
  if (store === null) return `${amount}; STARLING_MEDIA is not set`;
  return `${amount}, in ${store}${away === null ? '' : ', which is UNAVAILABLE'}`;
}

function describeWebhook({ webhook }: Pick<StatusReport, 'webhook'>): string[] {
  if (!webhook) return [];
  const { origin, lagSeconds, cursor } = webhook;
  return section('Webhook', [
    ['receiver', origin ?? 'none: delivery is paused until a gateway runs with STARLING_WEBHOOK_URL and outbound delivery is allowed'],
    ['delivery', lagSeconds === 0 ? 'up to date' : `${duration(lagSeconds)} behind`],
    ['checkpoint', cursor],
  ]);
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
            : `${counted(projection.lagEvents, 'event')} behind`;
    const holder = projection.heldBy === null ? 'not running on any node' : `running on ${nameOfHolder(report.nodes, projection.heldBy)}`;
    const { name, extension } = projection;
    return [
      extension ? `${name} ${extension.name} v${extension.version}` : name,
      `${state}, ${count(projection.eventsPerSecond)} events/s, ${holder}`,
    ] as const;
  });
  // A stable order keeps each node on the same line with --watch.
  const nameOf = (node: NodeStatus) => node.name ?? node.id;
  const sorted = report.nodes.toSorted((a, b) => nameOf(a).localeCompare(nameOf(b), 'en', { numeric: true }));
  const nodes = sorted.map((node) => {
    const actors = node.roles.includes('actors')
      ? `, ${node.shards} shards, ${counted(node.activeActors, 'actor')}, ${count(node.commandsPerSecond)} commands/s`
      : '';
    return [
      nameOf(node),
      `${node.pid === undefined ? '' : `pid ${node.pid}, `}${node.roles.join(' + ') || 'no role'}${node.phase === 'serving' ? '' : `, ${node.phase}`}${node.isOutdated ? ', older version' : ''}${actors}`,
    ] as const;
  });
  return [
    ...section('System', report.pictures ? [...rows, ['images', describeImages(report.pictures)]] : rows),
    ...(nodes.length > 0
      ? section('Nodes', nodes)
      : ['', 'No nodes found. Check that they are running and that --space (STARLING_SPACE) matches theirs.']),
    ...(projections ? section('Read models', projections) : ['', 'Set DATABASE_URL to see the status of the read models.']),
    ...describeStorage(report.storage),
    ...describeBackups(report.backups),
    ...describeErasureStatus(report.erasure),
    ...describeWebhook(report),
    ...describeExemptions(report),
    '',
    ...verdict(report),
  ].slice(1);
}

/** Notes are printed with the backups. */
function verdict({ problems, warnings, findings }: Pick<ClusterReport, 'problems' | 'warnings' | 'findings'>): string[] {
  const sentences = [...problems, ...warnings].map((sentence) => `  ${sentence}`);
  if (sentences.length === 0) return ['all is well'];
  if (problems.length > 0) return ['NOT WELL', ...sentences];
  return [findings.some(({ level }) => level === 'DEGRADED') ? 'DEGRADED' : 'working, with warnings', ...sentences];
}
