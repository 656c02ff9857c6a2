import { buildRelease, startDockerMachine } from './docker.ts';

// Fills the cache of images, so that .ci/run can build them while other tests are waiting.
const machine = await startDockerMachine();
await buildRelease(machine, '0.6.0').finally(() => machine.stop());
