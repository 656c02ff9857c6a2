import { defineEvent, isText } from '../../events/event-types.ts';
import type { EventType } from '../../events/event-types.ts';

/** `until`: milliseconds since the epoch, or null for good. It holds until `WordUnmuted`, also beyond that time. */
export type WordMuted = { readonly type: 'WordMuted'; readonly word: string; readonly until: number | null };
export type WordUnmuted = { readonly type: 'WordUnmuted'; readonly word: string };

export const filterEvents = {
  WordMuted: defineEvent<WordMuted, [string, number | null]>({
    version: 1,
    generation: 4,
    personal: ['word'],
    toFields: ({ word, until }) => [word, until],
    fits: ([word, until, ...rest]) => isText(word) && (until === null || Number.isSafeInteger(until)) && rest.length === 0,
    fromFields: ([word, until]) => ({ type: 'WordMuted', word, until }),
  }),

  WordUnmuted: defineEvent<WordUnmuted, [string]>({
    version: 1,
    generation: 4,
    personal: ['word'],
    toFields: ({ word }) => [word],
    fits: ([word, ...rest]) => isText(word) && rest.length === 0,
    fromFields: ([word]) => ({ type: 'WordUnmuted', word }),
  }),
};

export const changesMutedWords: readonly EventType[] = ['WordMuted', 'WordUnmuted'];
