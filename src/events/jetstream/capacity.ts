import type { Logger } from '../../platform/logger.ts';
import type { StreamInfo } from './api.ts';
import type { LogCapacity } from '../event-log.ts';

/** The percentage of `max_bytes` at which the first warning is logged. It is repeated at each further step. */
const fullPercentMin = 80;
const stepPercent = 5;

/** Warns before the log is full. This requires `max_bytes`, because the servers do not report their own storage limit. */
export function createCapacityReport(logger: Logger): (info: StreamInfo) => void {
  let warnAt = fullPercentMin;
  return ({ config, state }) => {
    if (config.max_bytes <= 0) return;
    const percent = Math.floor((100 * state.bytes) / config.max_bytes);
    if (percent >= warnAt)
      logger.warn(
        { percent, bytes: state.bytes, maxBytes: config.max_bytes },
        'the event log is almost full: raise max_bytes of its NATS stream',
      );
    warnAt = Math.max(fullPercentMin, (Math.floor(percent / stepPercent) + 1) * stepPercent);
  };
}

/** The size of a typical commit. */
const commitBytes = 1_024;

/** A full stream rejects appends but can still be read. */
export function isStreamFull({ config, state }: StreamInfo): boolean {
  return config.max_bytes > 0 && state.bytes + commitBytes > config.max_bytes;
}

export function capacityOf(name: string, { config, state }: StreamInfo): LogCapacity {
  const isLimited = config.max_bytes > 0;
  return {
    name,
    usedBytes: state.bytes,
    freeBytes: isLimited ? Math.max(0, config.max_bytes - state.bytes) : null,
    isLow: isLimited && 100 * state.bytes >= fullPercentMin * config.max_bytes,
  };
}
