import { isStorable } from '../../../actors/decider.ts';
import { isRecord } from '../../../platform/json.ts';
import { isImage, type Image } from './image.ts';

/** Text refers to it as `:shortcode:`. */
export interface CustomEmoji {
  readonly shortcode: string;
  readonly image: Image;
}

/** Where an account, a post or a direct message from another server came from. */
export interface RemoteOrigin {
  /** The ActivityPub id. */
  readonly uri: string;
  /** The web page. */
  readonly url: string;
  /** The creation time that its server states, in milliseconds since the epoch. It is never later than its arrival. */
  readonly publishedAt?: number;
  readonly emojis?: readonly CustomEmoji[];
}

export interface RemoteProfile extends RemoteOrigin {
  /** Whether the user approves followers by hand. Internally every remote account is locked, because each follow awaits its server's reply. */
  readonly locked: boolean;
  /** The URI of the account to which the user has moved. */
  readonly movedTo?: string;
  /** The user agrees that anyone can find their public posts by text search. */
  readonly indexable?: true;
  /** The posts that the user shows only to readers who are logged in. */
  readonly hiddenFromVisitors?: 'unlisted' | 'all';
  /** The current `name@host` of an account that has been renamed. Its handle never changes. */
  readonly address?: string;
  /** A community or a forum category, which reposts what its members write. */
  readonly group?: true;
}

export interface RemoteContent extends RemoteOrigin {
  /** The time of this version by its server's clock, if it is an edit. Edits can arrive in any order. */
  readonly updatedAt?: number;
}

export function isRemoteOrigin(value: unknown): value is RemoteOrigin {
  if (!isRecord(value)) return false;
  const { uri, url, publishedAt = 0, updatedAt = 0, emojis = [] } = value;
  return (
    [uri, url].every((text) => typeof text === 'string' && isStorable(text)) &&
    [publishedAt, updatedAt].every(Number.isSafeInteger) &&
    Array.isArray(emojis) &&
    emojis.every((emoji) => isRecord(emoji) && typeof emoji['shortcode'] === 'string' && isImage(emoji['image']))
  );
}
