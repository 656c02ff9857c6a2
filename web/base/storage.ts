import { signal } from '@preact/signals';
import type { Signal } from '@preact/signals';
import { home } from './urls.ts';

/**
 * A value that survives a reload, and that all tabs share. Where the browser refuses to store, it lives as long as the page.
 * Names carry the path of the site: two gateways may stand below one origin.
 */
export function stored<T>(name: string, initial: T): Signal<T> {
  const key = `starling:${home.pathname}:${name}`;
  const value = signal(read(localStorageOrNone()?.getItem(key), initial));
  let written = value.peek();
  value.subscribe((next) => {
    if (next === written) return;
    written = next;
    try {
      localStorageOrNone()?.setItem(key, JSON.stringify(next));
    } catch {
      // No room, or not allowed.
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
