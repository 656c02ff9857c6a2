import { settlesWithin, type Clock } from '../../platform/clock.ts';
import type { Siblings } from '../../gateway/siblings.ts';
import type { Pipe } from './pipe.ts';

// Gateways reach each other through the main process.

type Call = { readonly name: string; readonly given: unknown };
type Sibling = { run(call: Call): Promise<unknown> };

/** There is no need to wait longer for a gateway, because its cached entries expire on their own after this time. */
const broadcastTimeoutMs = 1_000;

export function serveSiblings(pipe: Pipe, gateways: readonly Pipe[], clock: Clock) {
  const siblings = gateways.map((each) => each.remote<Sibling>('sibling'));
  return pipe.serve('siblings', {
    inFirst: (call: Call) => siblings[0]!.run(call),
    inEach: async (call: Call) =>
      void (await settlesWithin(broadcastTimeoutMs, Promise.allSettled(siblings.map(({ run }) => run(call))), clock)),
  });
}

/** Incoming calls wait until `open` is called, because other gateways may start serving before this one has registered its handlers. */
export function joinSiblings(pipe: Pipe, { count, isFirst }: Pick<Siblings, 'count' | 'isFirst'>): Siblings & { open(): void } {
  const remote = pipe.remote<ReturnType<typeof serveSiblings>>('siblings');
  const handlers = new Map<string, (given: never) => unknown>();
  let open = () => {};
  const opened = new Promise<void>((resolve) => (open = resolve));
  pipe.serve<Sibling>('sibling', { run: ({ name, given }) => opened.then(() => handlers.get(name)!(given as never)) });
  return {
    count,
    isFirst,
    open,
    inFirst(name, handler) {
      handlers.set(name, handler);
      return async (given) => (isFirst ? handler(given) : ((await remote.inFirst({ name, given })) as never));
    },
    inEach(name, handler) {
      handlers.set(name, handler);
      return (given) => remote.inEach({ name, given });
    },
  };
}
