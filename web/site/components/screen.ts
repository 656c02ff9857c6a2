import { signal, type ReadonlySignal } from '@preact/signals';

// These widths are the same as those in app/shell.css.

/** The navigation is a bar at the bottom. */
export const isPhone = matches('(width < 44rem)');

/** The right column is shown. */
export const isWide = matches('(width >= 78rem)');

function matches(query: string): ReadonlySignal<boolean> {
  const media = matchMedia(query);
  const state = signal(media.matches);
  media.addEventListener('change', () => (state.value = media.matches));
  return state;
}
