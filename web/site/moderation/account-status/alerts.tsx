import { effect, signal, untracked } from '@preact/signals';
import { to } from '../../../base/urls.ts';
import { ask, token } from '../../../base/api.ts';
import { subscribe } from '../../../base/live.ts';
import { t } from '../../../base/texts.ts';
import type { MenuItem } from '../../../ui/menu.tsx';
import { go, place } from '../../navigation/router.ts';
import type { Role } from '../record/documents.ts';
import './alerts.css';

// All of moderation that every page has. The rest is loaded when it is needed.

export const role = signal<Role>(null);
/** Cases, appeals and requests to join. */
export const waiting = signal(0);
export const unreadStanding = signal(0);

/** What a suspended person gets for logging in. It is stored nowhere, since it can delete the account. */
export const pass = signal<string | null>(null);

export function enterByPass(given: string): void {
  token.value = null;
  pass.value = given;
  go('/standing');
}

async function loadNews(): Promise<void> {
  const asking = token.peek();
  if (asking === null || document.hidden) return;
  try {
    const news = await ask<{ viewerRole: Role; unreadStanding: number }>('{ viewerRole unreadStanding }');
    const desk = news.viewerRole && (await ask<{ moderation: { waiting: number } }>('{ moderation { waiting } }'));
    if (asking !== token.peek()) return;
    [role.value, unreadStanding.value, waiting.value] = [news.viewerRole, news.unreadStanding, desk?.moderation.waiting ?? 0];
  } catch {
    // The next look brings them.
  }
}

effect(() => {
  [role.value, unreadStanding.value, waiting.value, pass.value] = [null, 0, 0, null];
  if (token.value === null) return undefined;
  void loadNews();
  return untracked(() =>
    subscribe<{ change: { unread: number } }>({
      query: 'subscription { change: standingChanges { unread } }',
      onNext({ change: { unread } }) {
        // The new entry may have given or removed a role.
        if (unread > unreadStanding.peek()) void loadNews();
        unreadStanding.value = unread;
      },
    }),
  );
});
effect(() => {
  const looking = setInterval(() => void loadNews(), role.value ? 20_000 : 300_000);
  return () => clearInterval(looking);
});
document.addEventListener('visibilitychange', () => void loadNews());

/** It floats, so that nothing moves under the reader when it comes. */
export function ModerationNews() {
  if (!['/', '/notifications'].includes(place.value.path)) return null;
  return (
    <div class="moderation-news">
      {unreadStanding.value > 0 && (
        <a class="button" href={to('/standing')}>
          {t('News from the moderators')}
        </a>
      )}
      {waiting.value > 0 && (
        <a class="button on-phones" href={to('/moderation')}>
          {t('To moderate: {count}', { count: waiting.value })}
        </a>
      )}
    </div>
  );
}

/** A part of the settings. */
export function ModerationLinks() {
  return (
    <section>
      <h2>{t('Moderation')}</h2>
      <div class="row">
        <a class="button" href={to('/standing')}>
          {t('Your standing')}
        </a>
        {role.value && (
          <a class="button" href={to('/moderation')}>
            {t('Moderate')}
          </a>
        )}
      </div>
    </section>
  );
}

export function casePath(handle: string, postId?: string): string {
  return `/moderation/case?${new URLSearchParams({ handle, ...(postId && { post: postId }) }).toString()}`;
}

/** For the menu of a post or profile. */
export function moderatorItems(handle: string, postId?: string): MenuItem[] {
  return role.value ? [{ icon: 'warning', text: t('Moderate'), run: () => go(casePath(handle, postId)) }] : [];
}
