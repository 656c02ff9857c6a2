import type { StarlingProcess } from './starling-process.ts';

/** Extends the environment of a process, so that `skipInterval` can end its waits of exactly `intervalMs`. */
export function withSkippableInterval(intervalMs: number, { NODE_OPTIONS = '' } = {}): { readonly NODE_OPTIONS: string } {
  const preload = new URL(`skip-interval-preload.js?ms=${intervalMs}`, import.meta.url);
  return { NODE_OPTIONS: `${NODE_OPTIONS} --import ${preload.href}` };
}

/** Makes a background job run now, instead of waiting for its production interval. */
export function skipInterval(starling: StarlingProcess): void {
  starling.signal('SIGUSR2');
}
