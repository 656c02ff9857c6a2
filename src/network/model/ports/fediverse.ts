import type { Context } from '../context.ts';
import type { Handle } from '../../../platform/handle.ts';
import type { PostRow } from '../rows/post-row.ts';
import type { UserRow } from '../rows/user-row.ts';

/** What use cases need from federation, which is built on top of them. */
export interface Fediverse {
  /**
   * Fetches the account or post that a remote address or URL names. It finds nothing for any other text.
   * @throws UNAUTHENTICATED, RATE_LIMITED, or BAD_USER_INPUT if the server is blocked or does not respond.
   */
  resolve(context: Context, text: string): Promise<Resolved>;
  /** Returns a remote account, and asks its server only if it is unknown. It gives up after a few seconds. */
  findAccount(context: Context, handle: Handle): Promise<UserRow | undefined>;
  /** Starts to fetch the replies below a remote post, if a member is reading it. It never throws, so that reading does not depend on it. */
  backfillThread(context: Context, post: PostRow): Promise<Backfill | null>;
  /** The same for a remote profile and its latest posts. `wantsOlder` continues with older posts once those are here. */
  backfillProfile(context: Context, user: UserRow, wantsOlder: boolean): Promise<Backfill | null>;
}

/** The fetching of a remote thread or profile, which happens in the background. */
export interface Backfill {
  readonly id: string;
  readonly running: boolean;
  /** The posts that it has added so far. */
  readonly found: number;
}

export interface Resolved {
  readonly user?: UserRow | undefined;
  readonly post?: PostRow | undefined;
}

declare module '../context.ts' {
  interface NetworkServices {
    /** Undefined without `--federation`. */
    readonly fediverse?: Fediverse;
  }
}
