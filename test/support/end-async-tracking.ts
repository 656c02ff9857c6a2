// A setup file. Before Node 24, one `AsyncLocalStorage` slows down every promise in the process until it is disabled. Tracing and the
// OpenID provider use one, and a worker goes on to run other files.
import { AsyncLocalStorage } from 'node:async_hooks';
import { afterAll } from 'vitest';

const { prototype } = AsyncLocalStorage;
// oxlint-disable-next-line typescript/unbound-method -- it is called with the right `this` below
const { run } = prototype;
const used = new Set<AsyncLocalStorage<unknown>>();

prototype.run = function (this: AsyncLocalStorage<unknown>, ...args: Parameters<typeof run>) {
  used.add(this);
  return run.apply(this, args);
} as typeof run;

afterAll(() => {
  prototype.run = run;
  for (const storage of used) storage.disable();
});
