import { WrongExpectedVersion, type EventLog } from '../../../events/event-log.ts';
import type { Clock } from '../../../platform/clock.ts';
import { FollowedSetting } from '../../model/settings/site-setting.ts';
import { creationStream } from './events.ts';

// A new site is closed to strangers until someone chooses who can sign up and who can read. A site of an earlier release stays open
// although its log records no such choice, because being open was the default then.

export const isClosedByDefault = new FollowedSetting({
  stream: creationStream,
  events: ['SiteCreated'],
  initial: false,
  untilLoaded: true,
  fromLast: () => true,
});

/** Marks an empty log as that of a new site. */
export async function recordCreation(log: EventLog, clock: Clock): Promise<void> {
  if ((await log.tail()) !== undefined) return;
  await log.append(creationStream, 'no-stream', { time: clock.now(), events: [{ type: 'SiteCreated' }] }).catch((error: unknown) => {
    if (!(error instanceof WrongExpectedVersion)) throw error;
  });
}
