// A worker process of `starling start` begins here. Node ends it when the main process is gone.
import { collectLargeHeapRarely } from '../platform/machine-memory.ts';

// Terminals and supervisors signal all processes at once. The main process stops us in order.
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => undefined);

const [{ runWorker }, { network }] = await Promise.all([import('../node/cores/worker.ts'), import('../node/network.ts')]);
collectLargeHeapRarely();
await runWorker(network, process.argv[2] === 'gateway' ? 'gateway' : 'projections');
