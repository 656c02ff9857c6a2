import { MessageWatchers } from '../../network/messaging/direct-messages/watchers.ts';
import type { JobServices } from '../../network/model/jobs/job.ts';
import type { Wiring } from './wiring.ts';

export function startMessaging({ ports, stack }: Wiring): Pick<JobServices, 'messageWatchers'> {
  const messageWatchers = new MessageWatchers(ports);
  stack.push('watchers of messages', () => messageWatchers.close());
  return { messageWatchers };
}
