// Shows Web Push notifications. There is no `fetch` handler or cache, so an upgrade never leaves stale pages.

addEventListener('install', () => void self.skipWaiting());

// Always show a notification, even while the site is open, because iOS cancels a subscription after a few silent pushes.
addEventListener('push', (event) => {
  const { title, body, tag, lang, dir, path, unread } = event.data.json();
  const options = {
    body,
    tag,
    lang,
    dir,
    renotify: true,
    icon: 'logo',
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

/** Never navigates an existing window, because the user may be filling in a form there. */
async function show(target) {
  const windows = await self.clients.matchAll({ type: 'window', includeUncontrolled: true });
  return windows.find(({ url }) => url === target)?.focus() ?? self.clients.openWindow(target);
}
