import { useEffect, useLayoutEffect } from 'preact/hooks';
import { site } from '../../base/site.ts';
import { t } from '../../base/texts.ts';
import { cannotSignIn, isSigningIn, viewer } from '../model/viewer.ts';
import { Spinner } from '../../ui/spinner.tsx';
import { route } from '../navigation/router.ts';
import { isNewRoute, returnTo } from '../navigation/scroll.ts';
import { Shell } from './shell.tsx';
import { useShortcuts } from './shortcuts.ts';
import { viewOf } from './routes.tsx';

export function App() {
  const { path, key } = route.value;
  useShortcuts();
  // Going back finds the page as it was left; a new place begins at its top.
  useLayoutEffect(() => returnTo(key), [key]);
  // Whoever listens to the page hears where they are.
  useEffect(() => {
    const main = document.getElementById('main');
    // Who goes back to the middle of a list wants to read.
    const field = isNewRoute(key) ? main?.querySelector<HTMLElement>('[autofocus]') : null;
    if (field || key !== firstKey) (field ?? main)?.focus({ preventScroll: true });
  }, [key, isSigningIn.value]);
  if (isSigningIn.value) return <SigningIn />;
  return <Shell key={viewer.value?.handle ?? ''}>{viewOf(path)}</Shell>;
}

/** Nobody knows yet whose session it is. That takes a moment, or as long as the server is away. */
function SigningIn() {
  return (
    <main>
      <Spinner />
      <p class="signing-in">{cannotSignIn.value ? t('connection.unreachableRetrying', { site: site.name }) : t('common.wait')}</p>
    </main>
  );
}

const firstKey = route.peek().key;
