import type { AnyEvent, History, Withdrawal } from './undo-rule.ts';

/** Names the event in the output of a recovery. Without a noun, the event only accompanies another. */
export function describedAs(noun?: string): Withdrawal['describe'] {
  return () => (noun === undefined ? undefined : { noun });
}

/** For an event that is valid whatever else has been undone, or whenever `applies` says so. */
export function repeat(noun?: string, applies: (event: AnyEvent, history: History) => boolean = () => true): Withdrawal {
  return { describe: describedAs(noun), repeat: (history) => (event) => (applies(event, history) ? [event] : []) };
}

/** For an event about a post that may be in another stream. */
export function repeatForPost(noun?: string, idField = 'postId'): Withdrawal {
  return { ...repeat(noun, (event, { isLost }) => !isLost(event[idField])), outlastsImport: true };
}

/** For an event that ends what an event of the type `start` began. `keyOf` connects the two. */
export function repeatEnding(noun: string, start: string, keyOf: string | ((event: AnyEvent) => unknown)): Withdrawal {
  const key = typeof keyOf === 'string' ? (event: AnyEvent) => event[keyOf] : keyOf;
  return {
    describe: describedAs(noun),
    repeat({ kept, later }) {
      let last: ReadonlyMap<unknown, AnyEvent>[] | undefined;
      return (ending) => {
        last ??= [kept, later].map(
          (events) => new Map(events.filter(({ type }) => type === start || type === ending.type).map((event) => [key(event), event])),
        );
        const [atPoint, atEnd] = last.map((events) => events.get(key(ending)));
        // What was ended and begun again simply stays.
        return atPoint?.type === start && atEnd === ending ? [ending] : [];
      };
    },
  };
}
