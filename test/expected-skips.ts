/** The only tests that CI may skip. Each pattern is matched against `FILE > TEST NAME: NOTE`. */
export const expectedSkips: readonly { readonly pattern: RegExp; readonly reason: string }[] = [
  {
    pattern: /> appendAll >|> preserves everything, so that a reopened log/,
    reason: 'These cases of the event log contract need a capability that the adapter does not declare.',
  },
  { pattern: /with EVENTSTOREDB_URL/, reason: 'Set EVENTSTOREDB_URL to test against a real EventStoreDB, which Debian does not package.' },
  { pattern: /a kernel with Landlock/, reason: 'Landlock cannot be installed: the kernel must be built and started with it.' },
  { pattern: /PostgreSQL before 17/, reason: 'This limit exists only since PostgreSQL 17.' },
];
