import { narrowEnvironment, readConfig, readProgramSearch } from '../../config/config.ts';
import { openDataDirectory } from '../../platform/disk/data-directory.ts';
import { versionMin } from '../../events/jetstream/server-version.ts';
import { limits } from '../../config/limits.ts';
import { createLogger } from '../../platform/logger.ts';
import { createShutdownStack } from '../../node/shutdown-stack.ts';
import { settings as allSettings, type SettingName } from '../../config/settings.ts';
import { loadExtension } from '../../network/extension/module/load.ts';
import { checkWebhookTypes } from '../../operations/check-webhook-types.ts';
import { startBalancer } from '../../operations/cluster/balancer.ts';
import { assertFree, freePorts } from '../../operations/cluster/free-ports.ts';
import { writeLocalCluster } from '../../operations/cluster/local-cluster.ts';
import { demoInternetAccess } from '../../config/internet-access.ts';
import { findNatsServer } from '../../operations/cluster/nats-server-binary.ts';
import { countNatsServers } from '../../operations/cluster/nats-servers.ts';
import { openPidFiles } from '../../operations/cluster/orphans.ts';
import { requestFromGateway, waitUntilReady } from '../../operations/cluster/readiness.ts';
import { startNodes } from '../../operations/cluster/start-nodes.ts';
import { startSharedServers } from '../../operations/cluster/start-servers.ts';
import type { ControlRequest } from '../../operations/control/protocol.ts';
import { describeSetup } from '../output/setup.ts';
import type { CommandContext } from '../command.ts';
import type { Arguments, CommandSpec } from '../terminal/arguments.ts';
import { UsageError } from '../../config/usage-error.ts';
import { aborted } from '../terminal/interrupts.ts';
import { wholeNumber } from '../terminal/whole-number.ts';
import { describeFederation } from '../output/federation.ts';
import { refuseMoved } from '../../operations/move/marker.ts';
import { checkBackupSetting } from '../../operations/continuous-backup/setting.ts';

const settings: readonly SettingName[] = [
  'data',
  'port',
  'host',
  'logLevel',
  'label',
  'operators',
  'backendOnly',
  'extension',
  'publicUrl',
  'federation',
  'federationOrigins',
  'federationBudget',
  'remoteContentDays',
  'remoteMediaCache',
  'backupTo',
  'backupDays',
];
/** These have no flags, and are passed to the gateways unchanged. */
const gatewayVariables: readonly SettingName[] = [
  'serverKeys',
  'webhookUrl',
  'webhookSecret',
  'webhookTypes',
  'previewOrigins',
  'storageQuota',
  'internetAccess',
];

export const spec: CommandSpec = {
  name: 'cluster',
  summary:
    'Run a whole cluster on this machine: NATS with JetStream, PostgreSQL, a load balancer, gateways, actor nodes and projection nodes.',
  options: {
    demo: { description: 'add simulated users who post and follow each other, and make the operations dashboard public' },
    gateways: { placeholder: 'NUMBER', description: 'number of gateways behind the load balancer (default 2)' },
    actors: { placeholder: 'NUMBER', description: 'number of actor nodes (default 3)' },
    projections: {
      placeholder: 'NUMBER',
      description: 'number of projection nodes; each projection runs on one of them at a time (default 2)',
    },
    'nats-servers': {
      placeholder: 'NUMBER',
      description: 'number of NATS servers, each with a replica of the event log: 1 (needs NATS 2.10) or 3 (needs NATS 2.11) (default 3)',
    },
    'nats-port': {
      placeholder: 'PORT',
      description: 'port of the first NATS server; the others use the following ports, and 0 picks free ports (default 4222)',
    },
  },
  settings,
  environment: ['siteKey', ...gatewayVariables],
  settingDescriptions: {
    data: 'data directory (default ./data-cluster)',
    siteKey: 'key that encrypts stored secrets: 64 hexadecimal digits (default: site.key in the data directory)',
  },
  notes: [
    'The command starts its own NATS and PostgreSQL servers, and ignores settings that are not listed here. The nodes inherit all other environment variables, such as those for OpenTelemetry. The command needs nats-server on PATH, or its path in STARLING_NATS_SERVER. On Debian, "npm run cluster" downloads it for you.',
    'The output shows the pid of each process. To see a failover, kill one of them: the others take over, and it is restarted a few seconds later.',
    'You cannot change the number of NATS servers for an existing data directory. Ctrl-C shuts the whole cluster down gracefully.',
  ],
};

export async function run(args: Arguments, { terminal, clock, interrupts }: CommandContext): Promise<number> {
  const { environment, unused } = narrowEnvironment([...settings, 'siteKey', ...gatewayVariables]);
  const config = readConfig(args.flags, environment, undefined, { data: './data-cluster' });
  if (unused.length > 0) terminal.notice(`ignoring settings that "starling cluster" does not use: ${unused.join(', ')}`);
  const count = (name: string, fallback: number): number => wholeNumber(args, name, fallback, 1, limits.clusterNodesMax);
  const counts = { gateway: count('gateways', 2), actors: count('actors', 3), projections: count('projections', 2) };
  const demo = args.switches.has('demo');
  const natsPort = wholeNumber(args, 'nats-port', 4222, 0, 65_533);
  // A node with invalid settings would be restarted forever.
  if (demo && config.backendOnly) throw new UsageError('--demo and --backend-only cannot be used together');
  await refuseMoved({ directory: config.dataDirectory });
  checkBackupSetting(config);
  await checkWebhookTypes(config);
  if (config.extension !== undefined) await loadExtension(config.extension);
  const nats = chooseNatsServers(args, config.dataDirectory);

  const logger = createLogger(config.logLevel);
  const stack = createShutdownStack(logger);
  try {
    const directory = await openDataDirectory(config.dataDirectory);
    stack.push('data directory', () => directory.release());
    const started = await openPidFiles(directory.inside('processes'), clock);
    for (const name of await started.killOrphans()) terminal.print(`stopped ${name}, which was left over from an earlier run`);
    const natsPorts = natsPort === 0 ? await freePorts(nats.count) : Array.from({ length: nats.count }, (_, index) => natsPort + index);
    await assertFree(natsPorts, 'choose other ports with --nats-port');
    await assertFree([config.port], 'choose another port with --port', config.host);

    const ports = { directory, started, output: terminal, clock, logger, signal: interrupts.signal };
    const servers = await startSharedServers(config, { path: nats.path, ports: natsPorts }, ports, stack);
    const stated = (name: SettingName) => args.flags[name] ?? environment[allSettings[name].environment] ?? '';
    const gatewayPorts = await startNodes(counts, {
      ...servers,
      directory,
      demo,
      operators: demo ? 'everybody' : config.operators,
      extension: config.extension,
      gatewayEnv: {
        ...narrowEnvironment(gatewayVariables).environment,
        STARLING_PUBLIC_URL: config.publicUrl ?? '',
        STARLING_FEDERATION: String(config.federation),
        STARLING_FEDERATION_ORIGINS: config.federationOrigins.join(),
        STARLING_FEDERATION_BUDGET: String(config.federationBudgetMb),
        STARLING_REMOTE_MEDIA_CACHE: String(config.remoteMediaCacheMb),
        // A default must not replace the value that the site remembers.
        STARLING_REMOTE_CONTENT_DAYS: stated('remoteContentDays'),
        STARLING_BACKUP_TO: stated('backupTo'),
        STARLING_BACKUP_DAYS: stated('backupDays'),
        STARLING_BACKEND_ONLY: stated('backendOnly'),
        ...(demo && { STARLING_INTERNET_ACCESS: demoInternetAccess(config.internetAccess).join() || 'none' }),
      },
    });
    const balancer = await startBalancer(config, gatewayPorts);
    stack.push('balancer', () => balancer.close());
    const address = `http://${config.host.includes(':') ? `[${config.host}]` : config.host}:${balancer.port}`;
    await writeLocalCluster(directory.path, { url: address, natsUrl: servers.natsUrl, databaseUrl: servers.databaseUrl });

    if (await waitUntilReady(gatewayPorts, clock, interrupts.signal)) {
      const runOperation = (request: ControlRequest) =>
        requestFromGateway(directory.inside('gateway-1'), request, clock, interrupts.signal);
      const setup = demo ? [] : await describeSetup(config, runOperation);
      const lines = [
        '',
        terminal.bold('The cluster is ready'),
        `  Site       ${config.publicUrl ?? address}/  (balancer)`,
        `  Dashboard  ${config.publicUrl ?? address}/machine-room`,
        `  GraphQL    ${address}/graphql  (GraphiQL at ${address}/graphiql)`,
        ...describeFederation(config, directory.inside('gateway-1')),
        `  Gateways   ${gatewayPorts.map((port) => `http://127.0.0.1:${port}`).join('  ')}`,
        `  NATS_URL=${servers.natsUrl}`,
        `  DATABASE_URL='${servers.databaseUrl}'`,
        '',
        'Add an actor node:     NATS_URL=… npx starling actors',
        `Show the status:       npx starling status --data ${directory.inside('gateway-1')}`,
        ...(setup.length > 0 ? ['', ...setup, ''] : []),
        'Ctrl-C stops it.',
      ];
      for (const line of lines) terminal.print(line);
    }
    await aborted(interrupts.signal);
    terminal.print('The cluster is stopping …');
  } finally {
    await stack.stop();
  }
  terminal.print('stopped');
  return 0;
}

/**
 * Determines the number of NATS servers, and finds a suitable executable.
 * @throws {UsageError} if the existing log uses a different number, or if no executable is suitable.
 */
function chooseNatsServers(args: Arguments, dataDirectory: string): { readonly count: number; readonly path: string } {
  const existingCount = countNatsServers(dataDirectory);
  const count = wholeNumber(args, 'nats-servers', existingCount ?? 3, 1, 3);
  if (count === 2) throw new UsageError('--nats-servers: use 1 or 3, because two servers tolerate no more failures than one');
  if (existingCount !== undefined && count !== existingCount)
    throw new UsageError(
      `--nats-servers: the cluster in ${dataDirectory} was created with ${existingCount}, which cannot be changed. Omit the option, or use a different --data directory`,
    );
  const environment = readProgramSearch();
  const forSingleServer = findNatsServer(environment, versionMin);
  const found = count === 1 ? forSingleServer : findNatsServer(environment);
  if ('path' in found) return { count, path: found.path };
  const advice = 'path' in forSingleServer ? 'use --nats-servers 1, install a newer version' : 'install nats-server';
  throw new UsageError(`${found.problem}: ${advice}, or set STARLING_NATS_SERVER to its path`);
}
