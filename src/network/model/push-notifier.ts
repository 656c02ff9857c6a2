import type { UserId } from '../../events/ids.ts';
import type { Translate } from '../../i18n/catalogue.ts';

export interface PushMessage {
  readonly title: string;
  readonly body: string;
  /** What a tap opens, relative to the site: `moderation`. */
  readonly path: string;
  /** A later message with the same tag takes its place. */
  readonly tag: string;
  /** For the badge. */
  readonly unread?: number;
}

/** Lets any feature send a Web Push notification. */
export interface PushNotifier {
  /** Queues a message for each device on which these users have turned push on, in its language. */
  push(users: readonly UserId[], messageOf: (t: Translate) => PushMessage): Promise<void>;
}
