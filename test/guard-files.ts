const names = [
  'network/visibility/visibility',
  'network/random-operations.slow',
  'network/several-commands.slow',
  'network/data-lifecycle.slow',
  'system/released-data',
  'system/released-sets',
];

/** Whether a test file guards privacy or stored data, so that CI never leaves it out. A canary joins these by its name. */
export const isGuard = (path: string): boolean =>
  path.includes('privacy-canary') || names.some((name) => path.endsWith(`test/${name}.test.ts`));
