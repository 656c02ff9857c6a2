import { setFlagsFromString } from 'node:v8';

let isStopped = false;

/**
 * Call this when a server starts to accept requests. If most objects from one place in the code survive a collection, as in a burst of
 * requests, V8 allocates all later ones in the old generation. Each then keeps its whole request alive after it has ended, and every minor
 * collection takes 10 to 20 times as long.
 *
 * The compile cache is valid only for the flags with which a process starts, so the flag is set late, and reset before the cache is saved.
 */
export function stopPretenuring(): void {
  if (isStopped) return;
  isStopped = true;
  setFlagsFromString('--no-allocation-site-pretenuring');
  process.prependOnceListener('exit', () => setFlagsFromString('--allocation-site-pretenuring'));
}
