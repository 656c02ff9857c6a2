import { storedSignal } from '../../base/storage.ts';
import { drafts } from './drafts.ts';
import { discardAllDrafts, hasUnsentDrafts, pendingPosts } from './outbox.ts';
import { lastViewer } from './viewer.ts';

// Drafts are stored under their author's id. This module serves the two cases in which only a handle is known.

/** The last known handle of each user who may have drafts in this browser, by id. */
const handles = storedSignal<Readonly<Record<string, string>>>('draft authors', {});

/** For a suspended user, whose id the server does not state. */
export function discardDraftsOfHandle(handle: string): void {
  for (const [id, known] of Object.entries(handles.peek())) if (known === handle) discardAllDrafts(id);
  forgetIdleAuthors();
}

function forgetIdleAuthors(): void {
  const entries = Object.entries(handles.peek());
  const kept = entries.filter(([id]) => id === lastViewer.peek()?.id || hasUnsentDrafts(id));
  if (kept.length < entries.length) handles.value = Object.fromEntries(kept);
}

lastViewer.subscribe((user) => {
  // Logging out discards the drafts after it has cleared the viewer.
  if (!user) return void setTimeout(forgetIdleAuthors);
  const { id, handle } = user;
  if (handles.peek()[id] === handle) return;
  handles.value = { ...handles.peek(), [id]: handle };
  // Earlier versions stored the author's handle instead of their id.
  pendingPosts.value = pendingPosts.peek().map((pending) => (pending.author === handle ? { ...pending, author: id } : pending));
  const withId = (key: string) => (key.startsWith(`${handle} `) ? id + key.slice(handle.length) : key);
  drafts.value = Object.fromEntries(Object.entries(drafts.peek()).map(([key, draft]) => [withId(key), draft]));
});
