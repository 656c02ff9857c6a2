import { batch, signal } from '@preact/signals';
import { ask, token } from '../../../base/api.ts';
import { forgetKept } from '../../navigation/view-cache.ts';
import { mutate } from '../../model/mutate.ts';
import { recount } from '../../model/unread.ts';
import type { FilterMatch } from '../../model/types.ts';
import { changes, choicesQuery } from './documents.ts';

export interface Keyword {
  /** Absent until it is saved. */
  readonly id?: string;
  readonly keyword: string;
  readonly wholeWord: boolean;
}

export interface Filter extends FilterMatch {
  readonly id: string;
  readonly expiresAt: string | null;
  readonly isMutedWord: boolean;
  readonly keywords: readonly Keyword[];
}

export interface Choices {
  readonly privacy: { readonly strangersApart: boolean; readonly notSuggested: boolean; readonly hidesReadMarks: boolean };
  readonly filters: readonly Filter[];
}

/** Of the viewer; undefined until they are loaded. */
export const choices = signal<Choices | undefined>(undefined);
/** The position of the last change here: lists from before it show too much or too little. */
export const changedAt = signal<string | undefined>(undefined);

token.subscribe(() => (choices.value = undefined));

export async function loadChoices(): Promise<void> {
  choices.value = await ask<Choices>(choicesQuery, { atLeast: changedAt.peek() });
}

/** @throws {ApiError} */
export async function change(what: keyof typeof changes, input: object): Promise<void> {
  const { position } = await mutate<{ position: string }>(changes[what], input);
  const now = await ask<Choices>(choicesQuery, { atLeast: position });
  forgetKept();
  batch(() => {
    choices.value = now;
    changedAt.value = position;
  });
  void recount();
}
