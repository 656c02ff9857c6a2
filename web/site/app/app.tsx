import { useEffect, useLayoutEffect } from 'preact/hooks';
import { site } from '../../base/site.ts';
import { t } from '../../base/texts.ts';
import { cannotLogIn, isLoggingIn, viewer } from '../model/viewer.ts';
import { Spinner } from '../../ui/spinner.tsx';
import { route } from '../navigation/router.ts';
import { isNewRoute, restoreScroll } from '../navigation/scroll.ts';
import { Shell } from './shell.tsx';
import { useShortcuts } from './shortcuts.ts';
import { renderRoute } from './routes.tsx';

export function App() {
  const { path, key } = route.value;
  useShortcuts();
  // Back restores the scroll position. A new page starts at the top.
  useLayoutEffect(() => restoreScroll(key), [key]);
  // Move focus, so that screen readers announce the new page.
  useEffect(() => {
    const main = document.getElementById('main');
    // Skip autofocus on Back, when the user is returning to what they were reading.
    const field = isNewRoute(key) ? main?.querySelector<HTMLElement>('[autofocus]') : null;
    if (field || key !== firstKey) (field ?? main)?.focus({ preventScroll: true });
  }, [key, isLoggingIn.value]);
  if (isLoggingIn.value) return <LoggingIn />;
  return <Shell key={viewer.value?.handle ?? ''}>{renderRoute(path)}</Shell>;
}

/** Shown until the server has identified the session's user. */
function LoggingIn() {
  return (
    <main class="signing-in">
      <Spinner />
      <p>{cannotLogIn.value ? t('connection.unreachableRetrying', { site: site.name }) : t('common.wait')}</p>
    </main>
  );
}

const firstKey = route.peek().key;
