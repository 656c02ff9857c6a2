import { render } from 'preact';
import '../base/base.css';
import { keepFocus } from '../base/keep-focus.ts';
import { allowTranslators } from '../base/translators.ts';
import '../ui/controls.css';
import { App } from './app/app.tsx';
import { startPushAndBadge } from './feeds/web-push/device.ts';
import { theme } from './app/theme.ts';
// These modules work in the background on every page.
import './feeds/notifications/live.ts';
import './messaging/direct-messages/unread.ts';
import './moderation/account-status/live.ts';

theme.subscribe((chosen) => void (document.documentElement.dataset['theme'] = chosen));

// Load errors do not bubble, so this listener uses the capture phase.
addEventListener(
  'error',
  ({ target }) => {
    const { src } = target as Partial<HTMLImageElement>;
    if (src?.includes('/media/') && navigator.onLine)
      import('./instance/members-only/expired-media.ts').then(({ handleMediaError }) => handleMediaError(src)).catch(() => undefined);
  },
  true,
);

// Remove the server-rendered content that was shown while the scripts loaded.
document.querySelector('.plain')?.remove();
const root = document.getElementById('app')!;
render(<App />, root);
allowTranslators(root);
keepFocus();
startPushAndBadge();
