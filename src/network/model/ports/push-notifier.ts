import type { UserId } from '../../../events/ids.ts';
import type { Translate } from '../../../i18n/catalogue.ts';

export interface PushMessage {
  readonly title: string;
  readonly body: string;
  /** The page that the notification opens, relative to the site's root, such as `moderation`. */
  readonly path: string;
  /** A later message with the same tag replaces this one. */
  readonly tag: string;
  /** The number to show on the app's badge. */
  readonly unread?: number;
}

/** Lets any feature send a Web Push notification. */
export interface PushNotifier {
  /** Queues a message for each device on which these users have enabled Web Push, in that device's language. */
  push(users: readonly UserId[], buildMessage: (t: Translate) => PushMessage): Promise<void>;
}
