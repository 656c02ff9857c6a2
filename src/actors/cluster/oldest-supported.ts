/**
 * The oldest release whose nodes can share a cluster with this version, which is the previous release. Every node supports its event
 * generation and message format, so code checks only for higher ones. Stored data is not affected: that of every release still opens.
 *
 * Raise these numbers when work on a new release starts, and delete the checks that become unnecessary.
 */
export const oldestSupported = { release: '0.6.0', events: 8, messages: 10 } as const;
