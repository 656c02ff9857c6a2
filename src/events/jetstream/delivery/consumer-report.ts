import { NatsRequestFailed } from '../../../platform/nats/pending-requests.ts';
import type { Logger } from '../../../platform/logger.ts';
import { JetStreamError } from '../api.ts';

/**
 * Logs failures to create a consumer, once per cause until one succeeds. It is shared by all subscriptions, which each retry several times
 * a second.
 */
export interface ConsumerReport {
  failed(error: unknown): void;
  created(): void;
}

export function createConsumerReport(logger: Logger): ConsumerReport {
  const logged = new Set<unknown>();
  return {
    failed(error) {
      const reason = reasonOf(error);
      if (logged.has(reason)) return;
      logged.add(reason);
      logger.warn({ err: error }, 'cannot create an event log consumer; retrying');
    },
    created() {
      if (logged.size > 0) logger.info({}, 'event log consumer restored');
      logged.clear();
    },
  };
}

/** Deduplicates by error code, because messages contain the consumer's name, which changes with every attempt. */
function reasonOf(error: unknown): unknown {
  if (error instanceof NatsRequestFailed) return error.why;
  if (error instanceof JetStreamError) return error.errorCode;
  return String(error);
}
