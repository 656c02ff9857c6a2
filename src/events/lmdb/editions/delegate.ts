import type { LmdbStore } from '../store.ts';

/** Returns a store that forwards each call to the current edition. Commits have the same numbers in all editions, so reads can continue. */
export function delegateTo(current: () => LmdbStore): LmdbStore {
  const { id, namespace, eventTypes, descriptor, path } = current();
  return {
    id,
    namespace,
    eventTypes,
    descriptor,
    path,
    last: () => current().last(),
    commit: (number) => current().commit(number),
    head: (stream) => current().head(stream),
    indexed: () => current().indexed(),
    write: (commits, heads) => current().write(commits, heads),
    writeDescriptor: (changed) => current().writeDescriptor(changed),
    close: () => current().close(),
  };
}
