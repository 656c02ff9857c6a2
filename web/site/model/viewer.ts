import { computed, effect, signal } from '@preact/signals';
import { execute, token } from '../../base/api.ts';
import { stored } from '../../base/storage.ts';
import { clearViewCache } from '../navigation/view-cache.ts';
import { clearUsers, storeUser } from './users.ts';
import { clearPosts } from './posts.ts';
import { unread } from './unread.ts';
import type { Profile } from './fragments.generated.ts';
import { viewerQuery } from './operations.generated.ts';

/** Whose session a token is. Kept over a reload, so that the site shows at once, also while there is no connection. */
const kept = stored<{ readonly token: string; readonly profile: Profile } | null>('viewer', null);

/** Who is signed in; null for nobody. */
export const viewer = computed(() => (token.value !== null && kept.value?.token === token.value ? kept.value.profile : null));

/** A token is there, and nobody knows yet whose. */
export const isSigningIn = computed(() => token.value !== null && viewer.value === null);

/** The last try had no answer. */
export const cannotSignIn = signal(false);

export const isLeaving = signal(false);

/** Who was signed in until the session ended, and did not log out. */
export const formerViewer = computed(() => (token.value === null && !isLeaving.value ? kept.value?.profile : undefined));

let signedIn: string | null | undefined;

// What the one could see is none of the other's business.
effect(() => {
  const now = token.value;
  if (now === signedIn) return;
  if (signedIn !== undefined) {
    clearPosts();
    clearUsers();
    clearViewCache();
    unread.value = 0;
  }
  signedIn = now;
  if (now !== null) void loadViewer();
});

export async function loadViewer(): Promise<void> {
  const requestToken = token.peek();
  if (requestToken === null) return;
  const counted = unread.peek();
  try {
    const data = await execute(viewerQuery);
    cannotSignIn.value = false;
    if (data.viewer === null || requestToken !== token.peek()) return;
    kept.value = { token: requestToken, profile: data.viewer };
    storeUser(data.viewer);
    if (unread.peek() === counted) unread.value = data.unreadNotifications;
  } catch {
    // Without a connection, what was kept has to do. An ended session has taken the token away.
    cannotSignIn.value = true;
    if (isSigningIn.peek()) setTimeout(() => void loadViewer(), 3_000);
  }
}

// Another tab may have shown the notifications.
document.addEventListener('visibilitychange', () => document.visibilityState === 'visible' && void loadViewer());

export function isViewer(handle: string): boolean {
  return viewer.value?.handle === handle;
}

export function changeViewer(change: Partial<Profile> | null): void {
  const known = kept.peek();
  if (!known) return;
  const profile = { ...known.profile, ...change };
  kept.value = { ...known, profile };
  storeUser(profile);
}

export function forgetViewer(): void {
  kept.value = null;
  token.value = null;
}
