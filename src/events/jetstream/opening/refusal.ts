import { NatsRequestFailed } from '../../../platform/nats/pending-requests.ts';
import { LogUnavailable } from '../../event-log.ts';
import { JetStreamError, notFound } from '../api.ts';

const codes = {
  noPeers: 10_005,
  notClustered: 10_074,
  unavailable: 10_008,
  notEnabled: 10_076,
  notForAccount: 10_039,
  noRoom: [10_023, 10_047],
};

/**
 * Is it worth to try again? Servers that start together need some seconds to find each other and a leader.
 * And a new stream is not known to all of them at once.
 */
export function isNotReady(error: unknown): boolean {
  if (error instanceof NatsRequestFailed) return error.why !== 'not-allowed';
  return error instanceof JetStreamError && [codes.unavailable, codes.noPeers, notFound.stream].includes(error.errorCode);
}

/** Why the log cannot be opened, and what to do. */
export function openingRefusal(cause: unknown, { space, replicas }: { readonly space: string; readonly replicas: number }): LogUnavailable {
  const message = cause instanceof NatsRequestFailed ? requestRefusal(cause, space) : jetStreamRefusal(cause, space, replicas);
  return new LogUnavailable(message, { cause });
}

function requestRefusal({ why, message }: NatsRequestFailed, space: string): string {
  if (why === 'not-allowed')
    return `${message}: the user needs to publish to $JS.API.> and starling.${space}.>, and to subscribe to _INBOX.>, for an event log`;
  if (why === 'no-responders')
    return 'this NATS has no JetStream: start nats-server with "-js", or with a jetstream block in its configuration';
  return `JetStream does not answer (${message}): do most of its servers run?`;
}

function jetStreamRefusal(cause: unknown, space: string, replicas: number): string {
  const code = cause instanceof JetStreamError ? cause.errorCode : 0;
  if (code === codes.noPeers || code === codes.notClustered)
    return (
      `this NATS has too few servers with JetStream for ${replicas} replicas: start more, or ask for fewer with STARLING_LOG_REPLICAS ` +
      '(one that started for the first time together with the others may have been left out: restart it)'
    );
  if (code === codes.notEnabled || code === codes.notForAccount)
    return 'JetStream is not enabled for this user’s account: enable it in the configuration of nats-server';
  if (codes.noRoom.includes(code))
    return 'the NATS servers have no room for the event log: make room on their disks, or raise max_file_store, and restart them';
  return `JetStream refuses the event log of the space ${space}: ${cause instanceof Error ? cause.message : String(cause)}`;
}
