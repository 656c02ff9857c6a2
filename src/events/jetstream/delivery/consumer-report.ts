import { NatsRequestFailed } from '../../../platform/nats/pending-requests.ts';
import type { Logger } from '../../../platform/logger.ts';
import { JetStreamError } from '../api.ts';

/** Tells that no consumer can be made: once for each reason, until one is made. All subscriptions of a log share it, and each tries several times a second. */
export interface ConsumerReport {
  failed(error: unknown): void;
  made(): void;
}

export function createConsumerReport(logger: Logger): ConsumerReport {
  const told = new Set<unknown>();
  return {
    failed(error) {
      const reason = reasonOf(error);
      if (told.has(reason)) return;
      told.add(reason);
      logger.warn({ err: error }, 'no consumer of the event log can be made; trying again until there is one');
    },
    made() {
      if (told.size > 0) logger.info({}, 'there is a consumer of the event log again');
      told.clear();
    },
  };
}

/** Messages name the consumer, and that is a new one each time. */
function reasonOf(error: unknown): unknown {
  if (error instanceof NatsRequestFailed) return error.why;
  if (error instanceof JetStreamError) return error.errorCode;
  return String(error);
}
