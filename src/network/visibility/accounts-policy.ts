import type { SetView } from '../../platform/collections/large-collections.ts';
import type { UserId } from '../../events/ids.ts';
import { hostOfHandle } from '../../text/addresses.ts';

// Account visibility in TypeScript. accounts-sql.ts has the same rules under the same names.

/** A reader and their relationships. */
export interface Viewer {
  /** Null for an anonymous viewer. */
  readonly viewerId: UserId | null;
  readonly followees: Pick<ReadonlySet<UserId>, 'has'>;
  readonly blocked: SetView<UserId>;
  readonly blockedBy: SetView<UserId>;
  readonly muted: SetView<UserId>;
  readonly blockedDomains?: SetView<string> | undefined;
  /** The channels that the viewer manages. Omit it for a home timeline, where a manager is an ordinary member. */
  readonly managedChannels?: SetView<UserId> | undefined;
  /** The suspended and deleted channels. Omit it if their posts have already been left out. */
  readonly inactive?: Pick<ReadonlySet<UserId>, 'has'>;
}

/** `inactive` means suspended or deleted, and takes precedence over `limited`. */
export type AccountState = 'active' | 'limited' | 'inactive';

const nobody: ReadonlySet<UserId> = new Set();

export const anonymousViewer: Viewer = { viewerId: null, followees: nobody, blocked: nobody, blockedBy: nobody, muted: nobody };

/** The account is invisible everywhere: it is inactive, or there is a block in either direction. */
export function isBlocked(viewer: Viewer, other: UserId, state: AccountState): boolean {
  return state === 'inactive' || viewer.blocked.has(other) || viewer.blockedBy.has(other);
}

/** The account's posts, notifications and direct messages are hidden from the viewer. Its profile is not. */
export function blocksDomainOf({ blockedDomains }: Viewer, { handle }: { readonly handle?: string }): boolean {
  return blockedDomains !== undefined && blockedDomains.size > 0 && blockedDomains.has(hostOfHandle(handle ?? '') ?? '');
}

/** The account is left out of timelines, threads, search and notifications. Mutes have no effect elsewhere. */
export function isHidden(viewer: Viewer, other: UserId, state: AccountState): boolean {
  return isBlocked(viewer, other, state) || viewer.muted.has(other);
}

/** Like `isHidden`, but ignores the state of the account. */
export function isMutedOrBlocked(viewer: Viewer, other: UserId): boolean {
  return isHidden(viewer, other, 'active');
}
