import { isDeepStrictEqual } from 'node:util';

import type { DomainEvent, EventTypes } from './event-types.ts';
import type { CommandId } from './ids.ts';
import type { CommandMetadata, RecordedCommit } from './event-log.ts';
import type { Redaction, RedactionRule } from './redaction-rules.ts';

export function redactionOf({ type }: DomainEvent, types: EventTypes): Redaction<DomainEvent> | undefined {
  return types[type].redaction as Redaction<DomainEvent> | undefined;
}

/** Returns the same object if the rule has nothing left to erase. */
export function applyRule<Event extends object>(rule: RedactionRule<Event>, event: Event, item?: string): Event {
  const redacted = rule.redact ? rule.redact(event, item) : emptyFields(event, rule.fields);
  return isDeepStrictEqual(redacted, event) ? event : redacted;
}

function emptyFields<Event extends object>(event: Event, fields: readonly PropertyKey[]): Event {
  const entries = Object.entries(event).flatMap(([name, value]) => {
    if (!fields.includes(name)) return [[name, value]];
    return typeof value === 'string' ? [[name, '']] : [];
  });
  return Object.fromEntries(entries) as Event;
}

/**
 * Replaces a commit's command id, which a client may have chosen, and its fingerprint, from which a short text could be guessed. The new id
 * keeps the commit's place in the actor's deduplication window. It is unique in the stream, and its tab keeps clients from sending it.
 */
export function redactedMetadata({ firstVersion }: RecordedCommit): CommandMetadata {
  return { commandId: `redacted\t${firstVersion}` as CommandId, fingerprint: '' };
}

/** Whether anything has been erased from the commit. Its other fields can still be live, such as a name beside a former bio. */
export function isRedacted({ metadata }: Pick<RecordedCommit, 'metadata'>): boolean {
  return metadata?.fingerprint === '';
}
