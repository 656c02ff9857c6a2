import type { EventLog } from './event-log.ts';

/**
 * These `LogCorrupt` errors leave every stored commit intact: a newer version wrote the commit, or the log's servers have gone back in
 * time. They are told apart by their text, because an error from a worker or a background process keeps only its code and its message.
 */
const withoutDamage =
  /this version of Starling|is past the end of the log|has reused their numbers|no event at a position that was read earlier/;

/** Takes the message of a `LogCorrupt`. */
export const describesDamage = (message: string): boolean => !withoutDamage.test(message);

export function isLogDamage(error: unknown): boolean {
  return error instanceof Error && 'code' in error && error.code === 'LOG_CORRUPT' && describesDamage(error.message);
}

/** Shows `observe` every error that the log throws, even if the caller swallows it. */
export function observeErrors<Log extends EventLog>(log: Log, observe: (error: unknown) => void): Log {
  function watch<T>(result: Promise<T>): Promise<T> {
    result.catch(observe);
    return result;
  }
  const watchEach = <T>(items: AsyncIterable<T>): AsyncIterable<T> => ({
    [Symbol.asyncIterator]() {
      const iterator = items[Symbol.asyncIterator]();
      return { next: () => watch(iterator.next()), ...(iterator.return && { return: () => iterator.return!() }) };
    },
  });
  const watched: Partial<EventLog> = {
    append: (...args) => watch(log.append(...args)),
    head: (...args) => watch(log.head(...args)),
    tail: () => watch(log.tail()),
    commitAt: (position) => watch(log.commitAt(position)),
    read: (...args) => watchEach(log.read(...args)),
    subscribe: (...args) => watchEach(log.subscribe(...args)),
  };
  // Spreading would freeze the values of getters.
  return Object.assign(Object.defineProperties({}, Object.getOwnPropertyDescriptors(log)) as Log, watched);
}
