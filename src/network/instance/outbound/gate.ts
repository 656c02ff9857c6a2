import type { EventLog } from '../../../events/event-log.ts';
import { outboundStream } from './events.ts';
import type { Original } from './original.ts';
import { SiteSetting } from '../../model/settings/site-setting.ts';

/** Why delivery is blocked, or false. */
export const outboundBlock = new SiteSetting<'recovered' | 'moved' | false>({
  stream: outboundStream,
  events: ['OutboundBlocked', 'SiteMovedAway', 'OutboundAllowed'],
  initial: false,
  fromLast: ({ type }) => type !== 'OutboundAllowed' && (type === 'SiteMovedAway' ? 'moved' : 'recovered'),
});

/** The system that a blocked copy is meant to replace, if the recovery found it. */
export const originalOfCopy = new SiteSetting<Original | undefined>({
  stream: outboundStream,
  events: outboundBlock.events,
  initial: undefined,
  fromLast: (event) => (event.type === 'OutboundBlocked' ? event.original : undefined),
});

/** Keeps a second copy of a site from contacting its users and other systems. Everything that delivers messages must ask it first. */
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
  return (await outboundBlock.read(log)).value !== false;
}

export async function outboundWarnings(log: EventLog): Promise<string[]> {
  // An unavailable log is reported separately.
  const { value: reason } = await outboundBlock.read(log).catch(() => outboundBlock.empty);
  return reason ? [warnings[reason]] : [];
}

const warnings = {
  recovered:
    'this system is a recovered copy, and sends no email, Web Push notifications or webhooks: once it has replaced the original, run "starling outbound allow"',
  moved:
    'this system is the source of a move, so what users write here never reaches the new system, and it does not federate, publish scheduled posts, or send email, Web Push notifications or webhooks: stop it and use the new system or, if you have abandoned that, run "starling outbound allow"',
};
