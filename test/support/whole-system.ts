import { join } from 'node:path';
import { runNode } from '../../src/operations/run-node.ts';
import { readConfig, type Config } from '../../src/config/config.ts';
import { silentLogger, type Logger } from '../../src/platform/logger.ts';
import type { RegistrationMode } from '../../src/network/identity/registration/mode-cache.ts';
import { createRegistrationModeStore } from '../../src/network/identity/registration/mode-store.ts';
import { systemStreamsOf } from '../../src/operations/runtime/system-streams.ts';
import { loadGateway } from '../../src/node/load-gateway.ts';
import type { Node } from '../../src/node/node.ts';
import { createShutdownStack, type ShutdownStack } from '../../src/node/shutdown-stack.ts';
import { dataTemplate } from './data-template.ts';
import { createFreshData } from './fresh-data.ts';
import { createLivedInData } from './lived-in/lived-in-data.ts';
import { createTempDir } from './temp-dir.ts';
import { loadNetwork } from '../../src/node/network.ts';
import type { JobServices } from '../../src/network/model/jobs/job.ts';

export interface WholeSystem {
  readonly node: Node;
  /** The URLs of the gateways, which share the same actors and read models. The second needs the option `secondGateway`. */
  readonly urls: readonly [string, string];
  /** The last gateway's services, for calling use cases directly. */
  readonly services: JobServices;
  /** Runs a CLI job, such as `replay`. */
  readonly runOperation: Awaited<ReturnType<typeof runNode>>['runOperation'];
  setRegistration(way: RegistrationMode): Promise<unknown>;
  /** Waits until the read models have caught up with the log. */
  caughtUp(): Promise<void>;
  stop(): Promise<void>;
}

type Options = NonNullable<Parameters<typeof readConfig>[0]> & {
  /** Preloads the users of `lived-in/people.ts`. */
  readonly livedIn?: boolean;
  /** Creates a new log and new tables. By default, a system starts from a template, which is faster, and shares its log id and site key. */
  readonly firstStart?: boolean;
  /** Adds a gateway, for tests of what must hold across gateways. */
  readonly secondGateway?: boolean;
  /** Leaves a new site closed to strangers. By default, a site on which every client would be one gets open registration. */
  readonly awaitsSetup?: boolean;
  readonly logger?: Logger;
};

const createEmptySite = dataTemplate('empty');

/** Runs everything that `starling start` does in this process. */
export async function startWholeSystem({
  livedIn = false,
  firstStart = false,
  secondGateway = false,
  awaitsSetup = false,
  logger = silentLogger,
  ...settings
}: Options = {}): Promise<WholeSystem> {
  const folder = await createTempDir('whole');
  const createData = livedIn ? createLivedInData : firstStart ? createFreshData : createEmptySite;
  const data = settings.data ?? (await createData(join(folder.path, 'data')));
  const given = readConfig({ internetAccess: 'none', port: '0', ...settings, data }, {}, false);
  const { node, config, runOperation, stop } = await runNode(given, given.roles, logger);
  const readSide = node.readSide!;
  const setRegistration = (way: RegistrationMode) =>
    runOperation({ job: 'registration', arguments: { way } }, { signal: new AbortController().signal, report: () => undefined });
  const hasOnlyStrangers = config.publicUrl !== undefined || config.trustedProxies.length > 0;
  if (hasOnlyStrangers && !awaitsSetup && (await createRegistrationModeStore(systemStreamsOf(node), readSide.database).isUndecided()))
    await setRegistration('OPEN');
  const stack = createShutdownStack(silentLogger);
  const second = secondGateway ? await startSecondGateway(node, config, stack) : undefined;
  return {
    node,
    urls: second ? [node.url!, second.url] : withoutSecond(node.url!),
    services: (second?.services ?? node.gatewayServices) as JobServices,
    runOperation,
    setRegistration,
    async caughtUp() {
      const names = readSide.projections.map(({ name }) => name);
      const tail = await node.log.tail();
      if (tail && !(await readSide.caughtUp.waitFor(names, tail.position, 30_000)))
        throw new Error('the read models did not catch up with the log');
    },
    async stop() {
      await stack.stop();
      await stop();
      await folder.remove();
    },
  };
}

async function startSecondGateway(node: Node, config: Config, stack: ShutdownStack) {
  const startGateway = await loadGateway(await loadNetwork(config));
  const ready = async () => ({ ready: true, details: {} });
  const meters = { count: () => undefined, stop: async () => undefined };
  return startGateway({ nodeId: node.id, ...node, ...node.readSide!, space: node.log.id, meters, ready }, { ...config, port: 0 }, stack);
}

/** A test that compares two gateways must fail, and not quietly use only one. */
function withoutSecond(url: string): WholeSystem['urls'] {
  return Object.defineProperty([url, ''] as const, 1, {
    get() {
      throw new Error('this system has one gateway: start it with "secondGateway: true"');
    },
  });
}
