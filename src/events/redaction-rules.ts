import type { StreamName } from './ids.ts';

// An event's definition connects its content to the event that deletes it, by means of a key that both of them compute:
//
//   ListCreated   redaction: { rules: [{ fields: ['title'], until: ({ listId }) => `list ${listId}` }] }
//   ListDeleted   redaction: { ends: ({ listId }) => `list ${listId}` }
//
// Redaction must change neither the rows of the read models nor the decisions of actors. See docs/contributing/redaction.md.

/** Identifies content. Keys are never stored, so they can change between releases. */
export type ContentKey =
  /** Matches earlier events in the same stream. */
  | string
  /** Matches earlier events in every stream. */
  | { readonly global: string }
  /** A whole stream, such as an account. It ends permanently, so this key also matches later events. */
  | { readonly stream: StreamName };

export type ContentKeys = ContentKey | readonly ContentKey[];

export type FieldOf<Event> = Exclude<keyof Event, 'type'>;

export interface Redaction<Event> {
  /** The content that this event deletes or replaces. It is also called with redacted events. */
  ends?(event: Event, stream: StreamName): ContentKeys;
  /** Every `personal` field needs a rule, unless there is a `keepBecause`. */
  readonly rules?: readonly RedactionRule<Event>[];
  /** Why the personal fields without a rule are never erased. */
  readonly keepBecause?: string;
  /** Replaces the whole event with `EventErased` once its stream has ended. Use it if the ids are revealing, as those of a like are. */
  readonly placeholder?: true;
}

export interface RedactionRule<Event> {
  readonly fields: readonly FieldOf<Event>[];
  /** The fields are erased once any of these keys has ended. With or without keys, they are erased once the event's stream has ended. */
  until?(event: Event): ContentKeys;
  /** The event repeats the content that it ends, as unmuting repeats the word. Its own `ends` then applies to it too. */
  readonly endsItself?: true;
  /** Splits the content into items, which are redacted separately. An item survives if the event that replaces it lists it again. */
  items?(event: Event): readonly string[];
  /** Must be idempotent, and return a valid event. By default, strings are emptied and other values are omitted. */
  redact?(event: Event, item?: string): Event;
}

/** For `ends`: the event deletes everything in its stream. */
export const wholeStream = (_: unknown, stream: StreamName): ContentKey => ({ stream });
