import { narrowEnvironment, readConfig, readProgramSearch } from '../../config/config.ts';
import { openDataDirectory } from '../../platform/disk/data-directory.ts';
import { versionMin } from '../../events/jetstream/server-version.ts';
import { limits } from '../../config/limits.ts';
import { createLogger } from '../../platform/logger.ts';
import { createShutdownStack } from '../../node/shutdown-stack.ts';
import type { SettingName } from '../../config/settings.ts';
import { startBalancer } from '../../operations/cluster/balancer.ts';
import { assertFree, freePorts } from '../../operations/cluster/free-ports.ts';
import { writeLocalCluster } from '../../operations/cluster/local-cluster.ts';
import { findNatsServer } from '../../operations/cluster/nats-server-binary.ts';
import { countNatsServers } from '../../operations/cluster/nats-servers.ts';
import { openStartedProcesses } from '../../operations/cluster/orphans.ts';
import { waitUntilReady } from '../../operations/cluster/readiness.ts';
import { startNodes } from '../../operations/cluster/start-nodes.ts';
import { startSharedServers } from '../../operations/cluster/start-servers.ts';
import type { CommandContext } from '../command.ts';
import type { Arguments, CommandSpec } from '../terminal/arguments.ts';
import { UsageError } from '../../config/usage-error.ts';
import { aborted } from '../terminal/interrupts.ts';
import { wholeNumber } from '../terminal/whole-number.ts';

const settings: readonly SettingName[] = ['data', 'port', 'host', 'logLevel', 'label', 'operators'];

export const spec: CommandSpec = {
  name: 'cluster',
  summary: 'Run a whole cluster on this machine: NATS with JetStream, PostgreSQL, gateways behind a balancer, actor and projection nodes.',
  options: {
    demo: { description: 'let a small lively population live in it; everybody may then see the machine room' },
    gateways: { placeholder: 'NUMBER', description: 'gateways behind the balancer (default 2)' },
    actors: { placeholder: 'NUMBER', description: 'actor nodes (default 3)' },
    projections: { placeholder: 'NUMBER', description: 'projection nodes, of which one is active for each projection (default 2)' },
    'nats-servers': {
      placeholder: 'NUMBER',
      description: 'NATS servers with a copy of the log each: 3, or 1, which may be older (default 3)',
    },
    'nats-port': { placeholder: 'PORT', description: 'of the first NATS server, the others follow; 0 takes any free ones (default 4222)' },
  },
  settings,
  environment: ['siteKey'],
  meanings: { data: 'data directory (default ./data-cluster)' },
  notes: [
    'It brings its own servers, and takes no other settings. nats-server is looked for on PATH, or where STARLING_NATS_SERVER says.',
    'Each process is shown with its pid: kill one and watch the others take over. It is started again a few seconds later.',
    'A data directory keeps its number of NATS servers. Ctrl-C stops all, in order.',
  ],
};

export async function run(given: Arguments, { terminal, clock, interrupts }: CommandContext): Promise<number> {
  const { environment, unused } = narrowEnvironment([...settings, 'siteKey']);
  const config = readConfig(given.flags, environment, undefined, { data: './data-cluster' });
  if (unused.length > 0) terminal.say(`not used here, since a cluster brings its own servers: ${unused.join(', ')}`);
  const count = (name: string, otherwise: number): number => wholeNumber(given, name, otherwise, 1, limits.clusterNodesMax);
  const counts = { gateway: count('gateways', 2), actors: count('actors', 3), projections: count('projections', 2) };
  const demo = given.switches.has('demo');
  const natsPort = wholeNumber(given, 'nats-port', 4222, 0, 65_533);
  const nats = chooseNatsServers(given, config.dataDirectory);

  const logger = createLogger(config.logLevel);
  const stack = createShutdownStack(logger);
  try {
    const directory = await openDataDirectory(config.dataDirectory);
    stack.push('data directory', () => directory.release());
    const started = await openStartedProcesses(directory.inside('processes'), clock);
    for (const name of await started.endOrphans()) terminal.print(`${name} was left behind by an earlier start, and is ended`);
    const natsPorts = natsPort === 0 ? await freePorts(nats.count) : Array.from({ length: nats.count }, (_, index) => natsPort + index);
    await assertFree(natsPorts, 'choose other ports with --nats-port');
    await assertFree([config.port], 'choose another port with --port', config.host);

    const ports = { directory, started, output: terminal, clock, logger, signal: interrupts.signal };
    const servers = await startSharedServers(config, { path: nats.path, ports: natsPorts }, ports, stack);
    const gatewayPorts = await startNodes(counts, { ...servers, directory, demo, operators: demo ? 'everybody' : config.operators });
    const balancer = await startBalancer(config, gatewayPorts);
    stack.push('balancer', () => balancer.close());
    const address = `http://${config.host.includes(':') ? `[${config.host}]` : config.host}:${balancer.port}`;
    await writeLocalCluster(directory.path, { url: address, natsUrl: servers.natsUrl, databaseUrl: servers.databaseUrl });

    if (await waitUntilReady(gatewayPorts, clock, interrupts.signal)) {
      const lines = [
        '',
        terminal.bold('The cluster is ready'),
        `  Site       ${address}/  (balancer)`,
        `  Machines   ${address}/machine-room`,
        `  GraphQL    ${address}/graphql  (GraphiQL at ${address}/graphiql)`,
        `  Gateways   ${gatewayPorts.map((port) => `http://127.0.0.1:${port}`).join('  ')}`,
        `  NATS_URL=${servers.natsUrl}`,
        `  DATABASE_URL='${servers.databaseUrl}'`,
        '',
        'One more actor node:   NATS_URL=… npx starling actors',
        `What runs and where:   npx starling status --data ${directory.inside('gateway-1')}`,
        'Ctrl-C stops it.',
      ];
      for (const line of lines) terminal.print(line);
    }
    await aborted(interrupts.signal);
    terminal.print('The cluster stops …');
  } finally {
    await stack.stop();
  }
  terminal.print('stopped');
  return 0;
}

/** How many NATS servers, and the program that fits. @throws {UsageError} where the log of the directory is on another number, or there is no program. */
function chooseNatsServers(given: Arguments, dataDirectory: string): { readonly count: number; readonly path: string } {
  const present = countNatsServers(dataDirectory);
  const count = wholeNumber(given, 'nats-servers', present ?? 3, 1, 3);
  if (count === 2) throw new UsageError('--nats-servers: two keep a log no better than one: take 1 or 3');
  if (present !== undefined && count !== present)
    throw new UsageError(
      `--nats-servers: the log in ${dataDirectory} is on ${present}, and stays there: leave the option out, or choose another --data`,
    );
  const environment = readProgramSearch();
  const fitsAlone = findNatsServer(environment, versionMin);
  const found = count === 1 ? fitsAlone : findNatsServer(environment);
  if ('path' in found) return { count, path: found.path };
  const cure = 'path' in fitsAlone ? 'run it alone with --nats-servers 1, or install a newer one' : 'install one';
  throw new UsageError(`${found.problem}: ${cure}, or say where it is with STARLING_NATS_SERVER`);
}
