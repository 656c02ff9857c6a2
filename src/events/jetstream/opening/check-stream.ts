import type { Logger } from '../../../platform/logger.ts';
import { LogCorrupt, LogUnavailable } from '../../event-log.ts';
import type { StreamInfo } from '../api.ts';
import { formatVersion } from '../message.ts';

interface StreamCheckOptions {
  readonly stream: string;
  /** The configured replica count. */
  readonly replicas: number;
  readonly logger: Logger;
}

/**
 * Checks that the NATS stream can safely store a log.
 * @throws {LogUnavailable} with a suggested fix.
 * @throws {LogCorrupt} if messages are missing.
 */
export function assertStreamUsable({ config, state }: StreamInfo, { stream, replicas, logger }: StreamCheckOptions): void {
  const fail = (problem: string): never => {
    throw new LogUnavailable(`the NATS stream ${stream} ${problem}`);
  };
  const format = Number(config.metadata?.['starling_format']);
  if (format > formatVersion)
    fail(`has format ${format}, but this version of Starling supports format ${formatVersion}: use a newer version`);
  if (format !== formatVersion) fail('is not a Starling event log: choose another name with STARLING_SPACE');
  if (dropsMessages(config)) fail('is configured to drop old messages, so the log would lose events: remove its limits');
  // This also rejects a stream that has been emptied, because its sequence numbers must not be reused for another log.
  if (state.messages !== state.last_seq || (state.messages > 0 && state.first_seq !== 1))
    throw new LogCorrupt(
      `the NATS stream ${stream} has lost messages: it holds ${state.messages}, from ${state.first_seq} to ${state.last_seq}`,
    );
  if (!config.allow_direct) fail(`does not allow direct reads: enable them with "nats stream edit ${stream} --allow-direct"`);
  // Starling never changes the replica count. Nodes with different settings would keep overriding each other, and the operator should
  // decide when a large log is replicated.
  if (config.num_replicas < replicas)
    fail(
      `has ${config.num_replicas} replicas, but STARLING_LOG_REPLICAS is ${replicas}: ` +
        `raise it with "nats stream edit ${stream} --replicas ${replicas}" and restart the nodes, or lower the setting`,
    );
  if (config.num_replicas > replicas)
    logger.debug({ stream, replicas: config.num_replicas, asked: replicas }, 'the event log has more replicas than configured');
}

function dropsMessages(config: StreamInfo['config']): boolean {
  // A size limit is safe with `discard: 'new'`, because a full stream then rejects appends and keeps its messages.
  if (config.max_bytes > 0 && config.discard !== 'new') return true;
  const limits = [config.max_msgs, config.max_msgs_per_subject, config.max_age];
  return config.retention !== 'limits' || limits.some((max) => max > 0);
}
