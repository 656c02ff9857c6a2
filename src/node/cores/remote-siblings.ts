import { settlesWithin } from '../../platform/clock.ts';
import type { Clock } from '../../platform/clock.ts';
import type { Siblings } from '../../gateway/siblings.ts';
import type { Channel } from './channel.ts';

// Gateways reach each other through the main process.

type Call = { readonly name: string; readonly given: unknown };
type Sibling = { run(call: Call): Promise<unknown> };

/** After this time, what a gateway remembers is stale by itself. */
const patienceMs = 1_000;

export function serveSiblings(channel: Channel, gateways: readonly Channel[], clock: Clock) {
  const siblings = gateways.map((each) => each.remote<Sibling>('sibling'));
  return channel.serve('siblings', {
    inFirst: (call: Call) => siblings[0]!.run(call),
    inEach: async (call: Call) => void (await settlesWithin(patienceMs, Promise.allSettled(siblings.map(({ run }) => run(call))), clock)),
  });
}

/** Calls of the others wait until `open`, since they may serve clients before this gateway has named its work. */
export function joinSiblings(channel: Channel, { count, isFirst }: Pick<Siblings, 'count' | 'isFirst'>): Siblings & { open(): void } {
  const remote = channel.remote<ReturnType<typeof serveSiblings>>('siblings');
  const works = new Map<string, (given: never) => unknown>();
  let open = () => {};
  const opened = new Promise<void>((resolve) => (open = resolve));
  channel.serve<Sibling>('sibling', { run: ({ name, given }) => opened.then(() => works.get(name)!(given as never)) });
  return {
    count,
    isFirst,
    open,
    inFirst(name, work) {
      works.set(name, work);
      return async (given) => (isFirst ? work(given) : ((await remote.inFirst({ name, given })) as never));
    },
    inEach(name, work) {
      works.set(name, work);
      return (given) => remote.inEach({ name, given });
    },
  };
}
