// Runs inside a Starling process. See `skip-interval.ts`.
const intervalMs = Number(new URL(import.meta.url).searchParams.get('ms'));
const { setTimeout, clearTimeout } = globalThis;
const pending = new Map();

globalThis.setTimeout = (work, ms, ...args) => {
  if (ms !== intervalMs) return setTimeout(work, ms, ...args);
  const fire = () => {
    globalThis.clearTimeout(timer);
    work(...args);
  };
  const timer = setTimeout(fire, ms);
  pending.set(timer, fire);
  return timer;
};

globalThis.clearTimeout = (timer) => {
  pending.delete(timer);
  clearTimeout(timer);
};

// Iterate over a copy, because a job may set its next timer at once.
process.on('SIGUSR2', () => [...pending.values()].forEach((fire) => fire()));
