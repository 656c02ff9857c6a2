import { effect, signal, untracked } from '@preact/signals';
import { execute, token } from '../../../base/api.ts';
import { subscribe } from '../../../base/live.ts';
import { deletedChannels, pendingChannels, restoredChannels, unreadNotices } from '../../model/unread.ts';
import { suspensionPass } from '../../model/suspension-pass.ts';
import { role } from '../../identity/roles/role.ts';
import { roleAndNoticesQuery, queueLengthQuery, accountStatusChangesSubscription } from './live.generated.ts';

// Keeps the viewer's role, the moderation counters and the count of channel invitations and requests up to date on every page.

/** The number of open cases, appeals and requests to join. */
export const queueLength = signal(0);

async function loadCounters(): Promise<void> {
  const requestToken = token.peek();
  if (requestToken === null || document.hidden) return;
  try {
    const status = await execute(roleAndNoticesQuery);
    const queue = status.viewerRole && (await execute(queueLengthQuery));
    if (requestToken !== token.peek()) return;
    [role.value, unreadNotices.value, queueLength.value] = [status.viewerRole, status.unreadStanding, queue?.moderation.waiting ?? 0];
    pendingChannels.value = status.pendingChannelCount;
    restoredChannels.value = status.restoredChannels;
    deletedChannels.value = status.deletedChannels;
  } catch {
    // The next poll tries again.
  }
}

effect(() => {
  [role.value, unreadNotices.value, queueLength.value, pendingChannels.value, suspensionPass.value] = [null, 0, 0, 0, null];
  restoredChannels.value = null;
  deletedChannels.value = [];
  if (token.value === null) return undefined;
  void loadCounters();
  return untracked(() =>
    subscribe({
      query: accountStatusChangesSubscription,
      onNext({ change: { unread } }) {
        // The new entry may have given or removed a role.
        if (unread > unreadNotices.peek()) void loadCounters();
        unreadNotices.value = unread;
      },
    }),
  );
});
effect(() => {
  const timer = setInterval(() => void loadCounters(), role.value ? 20_000 : 300_000);
  return () => clearInterval(timer);
});
document.addEventListener('visibilitychange', () => void loadCounters());
