import { readConfig } from '../../src/config/config.ts';
import { loadNetworkApiModule } from '../../src/node/network-api.ts';
import { startGateway } from '../../src/node/start-gateway.ts';
import type { Database } from '../../src/projections/postgres/database.ts';
import { createCaughtUp } from '../../src/projections/runner/caught-up.ts';
import { watchDatabase } from '../../src/projections/runner/database-watch.ts';
import { createTempDir } from './temp-dir.ts';
import type { ShutdownStack } from '../../src/node/shutdown-stack.ts';
import type { WholeSystem } from './whole-system.ts';

export type RemoteGateway = Awaited<ReturnType<typeof startRemoteGateway>>;

/** Starts a gateway as if on another node, which learns of the projection's progress only through PostgreSQL. */
export async function startRemoteGateway({ node }: WholeSystem, stack: ShutdownStack, timelineMemoryMb: number) {
  const readSide = node.readSide!;
  const statements: string[] = [];
  const database: Database = {
    ...readSide.database,
    query: (statement) => (statements.push(statement.name ?? ''), readSide.database.query(statement)),
  };
  const caughtUp = createCaughtUp({ readModel: readSide.positions, clock: node.clock });
  const watch = await watchDatabase({ ...node, database, caughtUp, projections: [], restore: async () => false });
  stack.push('watch', () => (caughtUp.close(), watch.stop()));
  const ports = {
    ...node,
    ...readSide,
    database,
    caughtUp,
    nodeId: node.id,
    space: node.log.id,
    meters: { count: () => undefined, stop: async () => undefined },
    cluster: { nodes: () => [], understands: () => true, transport: 'local', eventLog: 'lmdb', projections: async () => [] },
    ready: async () => ({ ready: true, details: {} }),
  };
  const folder = await createTempDir('gateway');
  stack.push('folder', () => folder.remove());
  const config = { ...readConfig({ data: folder.path, port: '0' }, {}, false), timelineMemoryMb, publicUrl: 'https://town.example' };
  return { ...(await startGateway(await loadNetworkApiModule(), ports, config, stack)), statements, caughtUp };
}
