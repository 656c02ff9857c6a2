/**
 * For nodes with projections: a young generation of 64 MB instead of 16. What a replay makes is then garbage before it has been copied twice.
 * It grows only under load. Nodes with only actors make little garbage, and would lose the cache of the processor to each other.
 * And threads of V8 by the number of cores: on two, the usual four would compete with the thread that serves.
 * And no memory reducer: meant for idle programs, it also compacts the heap of a busy one every 100 s. `NODE_OPTIONS` cannot carry this one.
 * `npm start` in `package.json` has the same options. The containers of the compose file are too small for the first.
 */
export const nodeOptions: readonly string[] = ['--max-semi-space-size=64', '--v8-pool-size=0', '--no-memory-reducer'];
