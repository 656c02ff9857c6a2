import { NatsRequestFailed } from '../../../platform/nats/pending-requests.ts';
import { LogUnavailable } from '../../event-log.ts';
import { JetStreamError, notFoundCodes } from '../api.ts';

const codes = {
  noPeers: 10_005,
  notClustered: 10_074,
  unavailable: 10_008,
  notEnabled: 10_076,
  notForAccount: 10_039,
  noSpace: [10_023, 10_047],
};

/**
 * Returns whether the error is worth retrying. Servers that start together need a few seconds to find each other and elect a leader, and a
 * new stream takes time to propagate.
 */
export function isNotReady(error: unknown): boolean {
  if (error instanceof NatsRequestFailed) return error.why !== 'not-allowed';
  return error instanceof JetStreamError && [codes.unavailable, codes.noPeers, notFoundCodes.stream].includes(error.errorCode);
}

/** Explains why the log cannot be opened, and how to fix it. */
export function toOpenError(cause: unknown, { space, replicas }: { readonly space: string; readonly replicas: number }): LogUnavailable {
  const message = cause instanceof NatsRequestFailed ? explainRequestError(cause, space) : explainJetStreamError(cause, space, replicas);
  return new LogUnavailable(message, { cause });
}

function explainRequestError({ why, message }: NatsRequestFailed, space: string): string {
  if (why === 'not-allowed')
    return `${message}: for the event log, the user needs to publish to $JS.API.> and starling.${space}.>, and to subscribe to _INBOX.>`;
  if (why === 'no-responders')
    return 'JetStream is not enabled on this NATS server: start nats-server with "-js", or with a jetstream block in its configuration';
  return `JetStream is not responding (${message}): check that a majority of its servers is running`;
}

function explainJetStreamError(cause: unknown, space: string, replicas: number): string {
  const code = cause instanceof JetStreamError ? cause.errorCode : 0;
  if (code === codes.noPeers || code === codes.notClustered)
    return (
      `this NATS cluster has too few servers with JetStream for ${replicas} replicas: start more, or lower STARLING_LOG_REPLICAS ` +
      '(if the servers first started at the same time, one may have failed to join: restart it)'
    );
  if (code === codes.notEnabled || code === codes.notForAccount)
    return 'JetStream is not enabled for this user’s account: enable it in the configuration of nats-server';
  if (codes.noSpace.includes(code))
    return 'the NATS servers have no space for the event log: free some disk space or raise max_file_store, and restart them';
  return `JetStream cannot open the event log of the space ${space}: ${cause instanceof Error ? cause.message : String(cause)}`;
}
