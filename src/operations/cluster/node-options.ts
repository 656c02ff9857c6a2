/**
 * V8 options for nodes that run projections. `npm start` gets the same options from `bin/node-options.js`, unless the machine is small.
 *
 * A 64 MB young generation (instead of 16 MB) lets the short-lived objects of a replay die before they are promoted. It grows only under
 * load. Actor-only nodes do not use it: they allocate little and would evict each other from the CPU cache. The containers in the Compose
 * file are too small for it.
 *
 * The V8 thread pool is sized by the number of cores. On two cores, the default four threads would compete with the main thread.
 *
 * The memory reducer is off. It is meant for idle programs, but also compacts a busy heap every 100 s. `NODE_OPTIONS` does not accept this
 * flag.
 */
export const nodeOptions: readonly string[] = ['--max-semi-space-size=64', '--v8-pool-size=0', '--no-memory-reducer'];
