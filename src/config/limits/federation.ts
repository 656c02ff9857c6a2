export const federationLimits = {
  // ---- Federation
  /** Size of an activity or a fetched document. */
  federationDocumentBytesMax: 1024 * 1024,
  /** Nesting depth of an activity or a fetched document. */
  federationDocumentDepthMax: 32,
  /** Length of a remote URI. */
  federationUriLengthMax: 2_000,
  /** Time for a request to another server, including redirects. */
  federationTimeoutMs: 10_000,
  /** Redirects that a fetch follows. */
  federationRedirectsMax: 3,
  /** Difference between a signature's date and this server's clock. */
  federationClockSkewMsMax: 3_600_000,
  /** Activities per minute from one server, for each gateway process. Further ones get status 429, and the sender retries them. */
  inboxPerMinuteMax: 6_000,
  /** Refused activities and key fetches per minute that one IP address can cause, for each gateway process. */
  inboxUnverifiedPerMinuteMax: 600,
  /** Public keys that one gateway process fetches at the same time. One IP address can use an eighth of them. */
  inboxKeyFetchesMax: 64,
} as const;
