const keptMax = 40;

/** Lists and threads that were shown: going back finds them as they were left. */
const kept = new Map<string, unknown>();

/** The same one for the same name. */
export function cachedView<T>(name: string, create: () => T): T {
  const value = kept.has(name) ? (kept.get(name) as T) : create();
  kept.delete(name);
  kept.set(name, value);
  if (kept.size > keptMax) kept.delete(kept.keys().next().value!);
  return value;
}

export function clearViewCache(): void {
  kept.clear();
}
