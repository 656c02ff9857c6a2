import type { Logger } from '../../../platform/logger.ts';
import { LogCorrupt, LogUnavailable } from '../../event-log.ts';
import type { StreamInfo } from '../api.ts';
import { formatVersion, natsStreamOf } from '../message.ts';

interface StreamCheckOptions {
  readonly space: string;
  /** As many as were asked for. */
  readonly replicas: number;
  readonly logger: Logger;
}

/** Can a log stand in this NATS stream? @throws {LogUnavailable} with the cure. @throws {LogCorrupt} when messages are missing. */
export function assertStreamFits({ config, state }: StreamInfo, { space, replicas, logger }: StreamCheckOptions): void {
  const stream = natsStreamOf(space);
  const refuse = (why: string): never => {
    throw new LogUnavailable(`the NATS stream ${stream} ${why}`);
  };
  const format = Number(config.metadata?.['starling_format']);
  if (format > formatVersion) refuse(`has format ${format}, this version of Starling reads ${formatVersion}: use a newer one`);
  if (format !== formatVersion) refuse('is not an event log of Starling: choose another name with STARLING_SPACE');
  if (dropsMessages(config)) refuse('was set to drop old messages, and the log would lose events: remove its limits');
  // Also when no message is left. Numbers that were given once must not be given to the commits of another log.
  if (state.messages !== state.last_seq || (state.messages > 0 && state.first_seq !== 1))
    throw new LogCorrupt(
      `the NATS stream ${stream} has lost messages: it holds ${state.messages}, from ${state.first_seq} to ${state.last_seq}`,
    );
  if (!config.allow_direct)
    refuse(`does not let its messages be read one by one: allow it with "nats stream edit ${stream} --allow-direct"`);
  // Starling never changes the number itself. Nodes with different settings would take turns, and the operator decides when a large log is copied.
  if (config.num_replicas < replicas)
    refuse(
      `has ${config.num_replicas} replicas, and STARLING_LOG_REPLICAS asks for ${replicas}: ` +
        `raise it with "nats stream edit ${stream} --replicas ${replicas}" and start the nodes again, or ask for fewer`,
    );
  if (config.num_replicas > replicas)
    logger.debug({ stream, replicas: config.num_replicas, asked: replicas }, 'the event log has more replicas than asked for');
}

function dropsMessages(config: StreamInfo['config']): boolean {
  // A full stream that discards new messages refuses appends, and keeps what it has.
  if (config.max_bytes > 0 && config.discard !== 'new') return true;
  const limits = [config.max_msgs, config.max_msgs_per_subject, config.max_age];
  return config.retention !== 'limits' || limits.some((max) => max > 0);
}
