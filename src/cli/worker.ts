// The entry point of the worker processes of `starling start`. Node.js ends a worker when the main process exits.
import { collectLargeHeapRarely } from '../platform/machine-memory.ts';

// Terminals and supervisors signal the whole process group. Workers ignore the signal, so that the main process can stop them in order.
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => undefined);

const [{ runWorker }, { network }] = await Promise.all([import('../node/cores/worker.ts'), import('../node/network.ts')]);
collectLargeHeapRarely();
await runWorker(network, process.argv[2] === 'gateway' ? 'gateway' : 'projections');
