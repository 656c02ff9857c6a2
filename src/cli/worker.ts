// The entry point of the worker processes of `starling start`. Node.js ends a worker when the main process exits.
import { collectLargeHeapRarely } from '../platform/machine-memory.ts';

// Terminals and supervisors signal the whole process group. Workers ignore the signal, so that the main process can stop them in order.
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => undefined);

const role = process.argv[2] === 'gateway' ? 'gateway' : 'projections';
const [{ runWorker }, { loadNetwork }] = await Promise.all([import('../node/cores/worker.ts'), import('../node/network.ts')]);
// Load the slowest modules while the main process is still starting PostgreSQL.
if (role === 'gateway') await Promise.all([import('../node/start-gateway.ts'), import('../node/network-api.ts')]);
collectLargeHeapRarely();
await runWorker(loadNetwork, role);
