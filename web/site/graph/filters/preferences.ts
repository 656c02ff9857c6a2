import { batch, signal } from '@preact/signals';
import { ask, token } from '../../../base/api.ts';
import { forgetKept } from '../../navigation/view-cache.ts';
import { mutate } from '../../model/mutate.ts';
import { recount } from '../../model/unread.ts';
import type { Mutation, CommandInput } from '../../model/mutate.ts';
import type { PreferencesQuery } from './operations.generated.ts';
import { preferencesQuery } from './operations.generated.ts';

export type Choices = PreferencesQuery;
export type Filter = Choices['filters'][number];

/** Of the viewer; undefined until they are loaded. */
export const choices = signal<Choices | undefined>(undefined);
/** The position of the last change here: lists from before it show too much or too little. */
export const changedAt = signal<string | null>(null);

token.subscribe(() => (choices.value = undefined));

export async function loadChoices(): Promise<void> {
  choices.value = await ask(preferencesQuery, { atLeast: changedAt.peek() });
}

/** @throws {ApiError} */
export async function change<Input extends CommandInput>(
  mutation: Mutation<{ readonly position: string | null }, Input>,
  input: NoInfer<Input>,
): Promise<void> {
  const { position } = await mutate(mutation, input);
  const now = await ask(preferencesQuery, { atLeast: position });
  forgetKept();
  batch(() => {
    choices.value = now;
    changedAt.value = position;
  });
  void recount();
}
