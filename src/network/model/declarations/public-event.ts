import type { RecordedCommit } from '../../../events/event-log.ts';
import type { DomainEvent, EventType } from '../../../events/event-types.ts';
import type { UserId } from '../../../events/ids.ts';
import type { PostId } from '../values/post-id.ts';

/**
 * Publishes one type of stored event in the event feed. An event without such a declaration is private.
 * Other programs depend on these types and fields, so you can add to them, but never rename or remove them.
 */
export interface PublicEvent<From extends EventType = EventType, Fields extends PublicFields = PublicFields> {
  readonly type: `${string}.${string}`;
  readonly from: From;
  /** For the reference and the client's types. It states the implied changes, which have no events of their own. */
  readonly description: string;
  /** Set if it applies to the streams of channels instead of those of users, or with `too` to both. */
  readonly ofChannels?: true | 'too';
  /** Publishes only the events that meet this condition. Declarations with the same `from` must exclude each other. */
  when?(event: Extract<DomainEvent, { type: From }>, commit: RecordedCommit): boolean;
  readonly fields: Fields;
  /** Name every field. Spreading the stored event would publish the fields that it gains later. */
  toData(event: Extract<DomainEvent, { type: From }>, context: PublicEventContext): DataOf<Fields> | Promise<DataOf<Fields>>;
}

export interface PublicEventContext {
  /** The time of the commit, in milliseconds since the epoch. */
  readonly time: number;
  /** All events of the commit. */
  readonly events: readonly DomainEvent[];
  /** Whether the user ever wrote this post. Some events store the id of a direct message in the same field. */
  isPostOf(authorId: UserId, id: PostId): Promise<boolean>;
}

export type PublicFields = Readonly<Record<string, readonly [type: keyof FieldTypes, description: string]>>;

/** The possible types of a field, by their spelling in TypeScript. An undefined field is omitted. */
interface FieldTypes {
  boolean: boolean;
  'boolean | undefined': boolean | undefined;
  string: string;
  'string | null': string | null;
  'string | undefined': string | undefined;
  'string | null | undefined': string | null | undefined;
  '{ name: string; value: string }[] | undefined': readonly { readonly name: string; readonly value: string }[] | undefined;
  'string[]': readonly string[];
  'Record<string, unknown> | null': object | null;
  'Record<string, unknown> | null | undefined': object | null | undefined;
  'string[] | undefined': readonly string[] | undefined;
  "'PUBLIC' | 'UNLISTED' | 'FOLLOWERS' | 'CHANNEL'": 'PUBLIC' | 'UNLISTED' | 'FOLLOWERS' | 'CHANNEL';
  "'OPEN' | 'APPROVAL' | 'INVITATION'": 'OPEN' | 'APPROVAL' | 'INVITATION';
  "'MEMBERS' | 'MANAGERS'": 'MEMBERS' | 'MANAGERS';
  "'ACTED' | 'DISMISSED'": 'ACTED' | 'DISMISSED';
}

type DataOf<Fields extends PublicFields> = { readonly [Name in keyof Fields]: FieldTypes[Fields[Name][0]] };

/** Checks that `toData` returns the declared fields. */
export function publicEvent<From extends EventType, const Fields extends PublicFields>(
  declaration: PublicEvent<From, Fields>,
): PublicEvent {
  return declaration;
}

export function emptyPublicEvent(type: PublicEvent['type'], from: EventType, description: string): PublicEvent {
  return { type, from, description, fields: {}, toData: () => ({}) };
}
