import { signal } from '@preact/signals';
import { useMemo } from 'preact/hooks';
import { route, updateEntry } from './router.ts';

type Entry = { readonly view?: Readonly<Record<string, unknown>> };

/** Like `useState`, but stored in the current history entry, so that Back, Forward and a reload restore the value. */
export function useHistoryState<Value>(name: string, initial: Value): [Value, (value: Value) => void] {
  const state = useMemo(() => signal(((history.state as Entry | null)?.view?.[name] ?? initial) as Value), [name, route.value.key]);
  function set(value: Value): void {
    const entry = history.state as Entry | null;
    updateEntry({ view: { ...entry?.view, [name]: value } });
    state.value = value;
  }
  return [state.value, set];
}
