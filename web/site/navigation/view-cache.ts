const entriesMax = 40;

/** An LRU cache of visited lists and threads, so that Back restores them. */
const cache = new Map<string, unknown>();

export function cachedView<T>(name: string, create: () => T): T {
  const value = cache.has(name) ? (cache.get(name) as T) : create();
  cache.delete(name);
  cache.set(name, value);
  if (cache.size > entriesMax) cache.delete(cache.keys().next().value!);
  return value;
}

export function clearViewCache(): void {
  cache.clear();
}
