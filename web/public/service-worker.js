// Shows what the gateway pushes. It has no `fetch` handler and caches nothing, so no old page outlives an upgrade.

addEventListener('install', () => void self.skipWaiting());

// Each push shows something, also while the site is open: iOS ends a subscription after a few silent ones.
addEventListener('push', (event) => {
  const { title, body, tag, lang, dir, path, unread } = event.data.json();
  const options = {
    body,
    tag,
    lang,
    dir,
    renotify: true,
    icon: 'icon-192.png',
    badge: 'badge.png',
    data: new URL(path, self.registration.scope).href,
  };
  event.waitUntil(self.registration.showNotification(title, options));
  if (unread !== undefined) event.waitUntil(navigator.setAppBadge?.(unread).catch(() => undefined));
});

addEventListener('notificationclick', (event) => {
  event.notification.close();
  event.waitUntil(show(event.notification.data));
});

/** A window that shows something else is left alone: somebody may be filling in a form there. */
async function show(address) {
  const windows = await self.clients.matchAll({ type: 'window', includeUncontrolled: true });
  return windows.find(({ url }) => url === address)?.focus() ?? self.clients.openWindow(address);
}
