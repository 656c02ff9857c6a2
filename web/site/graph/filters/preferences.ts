import { batch, signal } from '@preact/signals';
import { execute, token } from '../../../base/api.ts';
import { clearViewCache } from '../../navigation/view-cache.ts';
import { mutate } from '../../model/mutate.ts';
import { recount } from '../../model/unread.ts';
import type { Mutation, CommandInput } from '../../model/mutate.ts';
import type { PreferencesQuery } from './operations.generated.ts';
import { preferencesQuery } from './operations.generated.ts';

export type Preferences = PreferencesQuery;
export type Filter = Preferences['filters'][number];

/** Of the viewer; undefined until they are loaded. */
export const preferences = signal<Preferences | undefined>(undefined);
/** The position of the last change here: lists from before it show too much or too little. */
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
  void recount();
}
