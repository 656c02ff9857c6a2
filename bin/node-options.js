// Prints the Node.js options of `npm start`, which src/operations/cluster/node-options.ts explains. They trade up to 150 MB for speed, so a
// small machine gets Node's own heap sizes, which follow its memory.
import { isSmallMachine } from './small-machine.js';

console.log(isSmallMachine ? '--v8-pool-size=0' : '--max-semi-space-size=64 --v8-pool-size=0 --no-memory-reducer');
