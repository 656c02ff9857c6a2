import { batch, signal } from '@preact/signals';
import { execute, token } from '../../../base/api.ts';
import { clearViewCache } from '../../navigation/view-cache.ts';
import { mutate, type Mutation, type CommandInput } from '../../model/mutate.ts';
import { refreshUnreadCount } from '../../model/unread.ts';
import { preferencesQuery, type PreferencesQuery } from './operations.generated.ts';

export type Preferences = PreferencesQuery;
export type Filter = Preferences['filters'][number];

/** The viewer's filters and privacy settings, or undefined until they load. */
export const preferences = signal<Preferences | undefined>(undefined);
/** The log position of the last change made on this page. Lists loaded before it are stale. */
export const changedAt = signal<string | null>(null);

token.subscribe(() => (preferences.value = undefined));

export async function loadPreferences(): Promise<void> {
  preferences.value = await execute(preferencesQuery, { atLeast: changedAt.peek() });
}

/** @throws {ApiError} */
export async function changePreferences<Input extends CommandInput>(
  mutation: Mutation<{ readonly position: string | null }, Input>,
  input: NoInfer<Input>,
): Promise<void> {
  const { position } = await mutate(mutation, input);
  const now = await execute(preferencesQuery, { atLeast: position });
  clearViewCache();
  batch(() => {
    preferences.value = now;
    changedAt.value = position;
  });
  void refreshUnreadCount();
}
