import type { Logger } from '../../platform/logger.ts';
import type { StreamInfo } from './api.ts';

/** Percent of `max_bytes` from which on the log warns, and again after each step. */
const fullPercentMin = 80;
const stepPercent = 5;

/** Warns before the log is full. Without `max_bytes` nobody can tell: the servers do not say how much they may store. */
export function createRoomReport(logger: Logger): (info: StreamInfo) => void {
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

/** A commit of usual length. */
const commitBytes = 1_024;

/** Appends are refused from here on; reads go on. */
export function isStreamFull({ config, state }: StreamInfo): boolean {
  return config.max_bytes > 0 && state.bytes + commitBytes > config.max_bytes;
}
