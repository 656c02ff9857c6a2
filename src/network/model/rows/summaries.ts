import type { ViewerReactions } from './viewer-state.ts';

/** The account fields that Mastodon apps need in addition to `UserRow`. */
export interface AccountSummary {
  readonly place: string;
  readonly locked: boolean;
  readonly moderator: boolean;
  readonly discoverable: boolean;
  readonly indexable: boolean;
  readonly posted_at: number | null;
}

/** The viewer's state for a post, and the post's quote count. */
export interface PostSummary extends ViewerReactions {
  readonly pinned: boolean;
  /** The viewer has left the post's thread. */
  readonly muted: boolean;
  readonly quotes: number;
}
