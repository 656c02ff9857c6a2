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
