import type { EventLog } from '../../../events/event-log.ts';
import { outboundStream } from './events.ts';
import { SiteSetting } from '../../model/site-setting.ts';

/** True while delivery is blocked. */
export const outboundBlock = new SiteSetting({
  stream: outboundStream,
  events: ['OutboundBlocked', 'OutboundAllowed'],
  initial: false,
  fromLast: ({ type }) => type === 'OutboundBlocked',
});

/** Keeps a recovered copy from contacting the users and systems of its source. Everything that delivers messages must ask it first. */
export interface OutboundGate {
  /** @throws {LogUnavailable} in which case nothing may be sent. */
  isOpen(): Promise<boolean>;
}

/** A running system never becomes blocked, so the gate stops reading the log once it is open. */
export function createOutboundGate(log: EventLog): OutboundGate {
  let isOpen = false;
  return { isOpen: async () => (isOpen ||= !(await isOutboundBlocked(log))) };
}

/** @throws {LogUnavailable} */
export async function isOutboundBlocked(log: EventLog): Promise<boolean> {
  return (await outboundBlock.read(log)).value;
}

export async function outboundWarnings(log: EventLog): Promise<string[]> {
  // An unavailable log is reported separately.
  if (!(await isOutboundBlocked(log).catch(() => false))) return [];
  return [
    'this system is a recovered copy, and sends no email, Web Push notifications or webhooks: once it has replaced the original, run "starling outbound allow"',
  ];
}
