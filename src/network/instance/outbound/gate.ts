import type { EventLog, StreamHead } from '../../../events/event-log.ts';
import { readLastEvent } from '../../model/system-stream.ts';
import { outboundStream } from './events.ts';

/** Keeps a recovered copy from contacting the users and systems of its source. Everything that delivers messages must ask it first. */
export interface OutboundGate {
  /** @throws {LogUnavailable} in which case nothing may be sent. */
  isOpen(): Promise<boolean>;
}

/** A running system never becomes blocked, so the gate stops reading the log once it is open. */
export function createOutboundGate(log: EventLog): OutboundGate {
  let isOpen = false;
  return { isOpen: async () => (isOpen ||= (await findOutboundBlock(log)) === undefined) };
}

/** Returns the head of the outbound stream if delivery is blocked. */
export async function findOutboundBlock(log: EventLog): Promise<StreamHead | undefined> {
  const { head, event } = await readLastEvent(log, outboundStream, 'OutboundBlocked', 'OutboundAllowed');
  return head !== 'no-stream' && event?.type === 'OutboundBlocked' ? head : undefined;
}

export async function outboundWarnings(log: EventLog): Promise<string[]> {
  // An unavailable log is reported separately.
  if ((await findOutboundBlock(log).catch(() => undefined)) === undefined) return [];
  return [
    'this system is a recovered copy, and sends no email, Web Push notifications or webhooks: once it has replaced the original, run "starling outbound allow"',
  ];
}
