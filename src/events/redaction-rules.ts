import type { StreamName } from './ids.ts';

// An event's definition connects its content to the event that deletes it, by means of a key that both of them compute:
//
//   ListCreated   redaction: { rules: [{ fields: ['title'], until: ({ listId }) => `list ${listId}`, repair }] }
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
  /** Why the personal fields without a rule, or with `outlivesStream`, are not erased with their stream. */
  readonly keepBecause?: string;
  /** Replaces the whole event with `EventErased` once its stream has ended. Use it if the ids are revealing, as those of a like are. */
  readonly placeholder?: true;
}

/** Without `until`, the fields are erased once the event's stream has ended. */
export type RedactionRule<Event> = Erasure<Event> & ((Lifetime<Event> & (EndsItself | Repairable<Event>)) | { readonly until?: undefined });

interface Lifetime<Event> {
  /** The fields are erased once any of these keys, or the event's stream, has ended. The first key identifies the content. */
  until(event: Event): ContentKeys;
  /** Only the keys erase the fields. The end of the event's stream does not. */
  readonly outlivesStream?: true;
}

interface EndsItself {
  /** The event repeats the content that it ends, as unmuting repeats the word. Its own `ends` then applies to it too. */
  readonly endsItself: true;
}

interface Repairable<Event> {
  /**
   * A recovery to a point before the ending event would revive the erased content as a blank. This returns an event that removes it, or
   * false if `event` is not erased. Copying the ending event instead would bring in later data, such as an intruder's password.
   */
  readonly repair: FindRepair<Event> | { readonly noneBecause: string };
}

/** An erased password needs no event, because an empty hash matches no password. It is only reported. */
type FindRepair<Event> = { find(event: Event): { readonly type: string; readonly [field: string]: unknown } | 'password' | false }['find'];

interface Erasure<Event> {
  readonly fields: readonly FieldOf<Event>[];
  /** Splits the content into items, which are redacted separately. An item survives if the event that replaces it lists it again. */
  items?(event: Event): readonly string[];
  /** Must be idempotent, and return a valid event. By default, strings are emptied and other values are omitted. */
  redact?(event: Event, item?: string): Event;
}

/** For `ends`: the event deletes everything in its stream. */
export const wholeStream = (_: unknown, stream: StreamName): ContentKey => ({ stream });
