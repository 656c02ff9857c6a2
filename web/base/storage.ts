import { signal, type Signal } from '@preact/signals';
import { rootUrl } from './urls.ts';

/**
 * A signal that is stored in `localStorage` and shared between tabs. If storage is unavailable, the value lasts until the page closes. Keys
 * include the site's path, because two sites can share an origin.
 */
export function storedSignal<T>(name: string, initial: T): Signal<T> {
  const key = `starling:${rootUrl.pathname}:${name}`;
  const value = signal(read(localStorageOrNone()?.getItem(key), initial));
  let written = value.peek();
  value.subscribe((next) => {
    if (next === written) return;
    written = next;
    try {
      localStorageOrNone()?.setItem(key, JSON.stringify(next));
    } catch {
      // Storage is full or disabled.
    }
  });
  addEventListener('storage', (event) => {
    if (event.key !== key) return;
    written = read(event.newValue, initial);
    value.value = written;
  });
  return value;
}

function read<T>(text: string | null | undefined, initial: T): T {
  try {
    return text === null || text === undefined ? initial : (JSON.parse(text) as T);
  } catch {
    return initial;
  }
}

function localStorageOrNone(): Storage | undefined {
  try {
    return localStorage;
  } catch {
    return undefined;
  }
}
