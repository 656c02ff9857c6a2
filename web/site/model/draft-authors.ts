import { drafts } from './drafts.ts';
import { pendingPosts } from './outbox.ts';
import { lastViewer } from './viewer.ts';

// Drafts are stored under their author's id. Up to 0.6.0, the website stored them under the handle.
lastViewer.subscribe((user) => {
  if (!user) return;
  const { id, handle } = user;
  if (pendingPosts.peek().some(({ author }) => author === handle))
    pendingPosts.value = pendingPosts.peek().map((pending) => (pending.author === handle ? { ...pending, author: id } : pending));
  const isOld = (key: string) => key.startsWith(`${handle} `);
  const entries = Object.entries(drafts.peek());
  if (entries.some(([key]) => isOld(key)))
    drafts.value = Object.fromEntries(entries.map(([key, draft]) => [isOld(key) ? id + key.slice(handle.length) : key, draft]));
});
