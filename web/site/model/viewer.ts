import { computed, effect, signal } from '@preact/signals';
import { execute, token } from '../../base/api.ts';
import { storedSignal } from '../../base/storage.ts';
import { clearViewCache } from '../navigation/view-cache.ts';
import { clearMentions, expireMentions } from './mentions.ts';
import { clearUsers, renameListeners, storeUser } from './users.ts';
import { clearPosts } from './posts.ts';
import { unread } from './unread.ts';
import type { Profile } from './fragments.generated.ts';
import { viewerQuery } from './operations.generated.ts';
import { rescuedTexts } from '../../base/unsaved.ts';

/** The profile that belongs to a token. It is stored so that the site renders immediately after a reload, even without a connection. */
const storedViewer = storedSignal<{ readonly token: string; readonly profile: Profile } | null>('viewer', null);

/** The logged-in user, or null. */
export const viewer = computed(() =>
  token.value !== null && storedViewer.value?.token === token.value ? storedViewer.value.profile : null,
);

/** There is a token, but its profile has not been loaded yet. */
export const isLoggingIn = computed(() => token.value !== null && viewer.value === null);

/** The last attempt to load the viewer failed. */
export const cannotLogIn = signal(false);

export const isLoggingOut = signal(false);

/** The user whose session ended without them logging out. */
export const formerViewer = computed(() => (token.value === null && !isLoggingOut.value ? storedViewer.value?.profile : undefined));

let previousToken: string | null | undefined;

// One user must not see what was cached for another.
effect(() => {
  const currentToken = token.value;
  if (currentToken === previousToken) return;
  if (previousToken !== undefined) {
    clearCaches();
    unread.value = 0;
  }
  previousToken = currentToken;
  if (currentToken !== null) void loadViewer();
});

function clearCaches(): void {
  clearPosts();
  clearUsers();
  clearMentions();
  clearViewCache();
}

let previousViewer = viewer.peek();

// The viewer's handle is in many cached views. After a rename, in this tab or another, `App` renders the page afresh.
viewer.subscribe((me) => {
  if (me && me.id === previousViewer?.id && me.handle !== previousViewer.handle) {
    clearCaches();
    storeUser(me);
  }
  previousViewer = me;
});

renameListeners.add((id) => {
  expireMentions();
  clearViewCache();
  // The viewer was renamed on another device, or by an admin.
  if (id === viewer.peek()?.id) void loadViewer();
});

/** The viewer, or the user whose session has ended. */
export const lastViewer = computed(() => storedViewer.value?.profile);

// Text that was rescued when a session ended is only for the same user.
computed(() => lastViewer.value?.id).subscribe(() => (rescuedTexts.value = []));

export async function loadViewer(): Promise<void> {
  const requestToken = token.peek();
  if (requestToken === null) return;
  const counted = unread.peek();
  try {
    const data = await execute(viewerQuery);
    cannotLogIn.value = false;
    if (data.viewer === null || requestToken !== token.peek()) return;
    storedViewer.value = { token: requestToken, profile: data.viewer };
    storeUser(data.viewer);
    if (unread.peek() === counted) unread.value = data.unread;
  } catch {
    // Without a connection, the stored profile is used. If the session has ended, the token is already cleared.
    cannotLogIn.value = true;
    if (isLoggingIn.peek()) setTimeout(() => void loadViewer(), 3_000);
  }
}

// Another tab may have shown the notifications.
document.addEventListener('visibilitychange', () => document.visibilityState === 'visible' && void loadViewer());

export function isViewer(handle: string): boolean {
  return viewer.value?.handle === handle;
}

export function changeViewer(change: Partial<Profile> | null): void {
  const current = storedViewer.peek();
  if (!current) return;
  const profile = { ...current.profile, ...change };
  storedViewer.value = { ...current, profile };
  storeUser(profile);
}

export function forgetViewer(): void {
  storedViewer.value = null;
  token.value = null;
}
