/**
 * Options of Node for a process that lives for seconds. By default V8 spends other cores on collecting garbage, and on optimising code that
 * will hardly run again. Tests have no core to spare.
 */
export const shortLived = [
  '--single-threaded-gc',
  '--min-semi-space-size=32',
  '--max-semi-space-size=32',
  '--initial-old-space-size=256',
  // Later versions refuse this option.
  ...(process.versions.node.startsWith('20.') ? ['--interrupt-budget=2000000'] : []),
];
