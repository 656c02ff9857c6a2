import type { RecordedCommit } from '../../events/event-log.ts';
import type { DomainEvent } from '../../events/event-types.ts';
import type { LogId } from '../../events/ids.ts';
import { formatPosition, lastPositionOf } from '../../events/position.ts';
import { isRedacted } from '../../events/redaction.ts';
import { toIsoTime } from '../../platform/iso-time.ts';
import { findVisibleFields, isMessagingEvent } from './visible-fields.ts';

/** What an operator may see of a commit. `starling commits --json` prints it. */
export interface CommitDescription {
  readonly commit: number;
  readonly stream: string;
  readonly time: string;
  /** The position of the commit's last event, which a mutation returns. */
  readonly position: string;
  /** Null if the id is hidden or erased, or if no command caused the commit. */
  readonly commandId: string | null;
  readonly commandIdHidden: boolean;
  readonly redacted: boolean;
  readonly events: readonly EventDescription[];
}

export interface EventDescription {
  readonly version: number;
  readonly type: string;
  readonly fields: Readonly<Record<string, unknown>>;
  /** Hidden fields are not named. The optional fields of a report would show that it is about a direct message. */
  readonly fieldsHidden: boolean;
}

/** A UUIDv4, or the form of `newCommandId`. Any other command id can contain a user's text or name a conversation. */
const randomId = /^(?:[\da-f]{8}-[\da-f]{4}-4[\da-f]{3}-[\da-f]{4}-[\da-f]{12}|[\w-]{21}[AQgw])$/;

/**
 * Returns undefined for a commit that is only about direct messages. The fingerprint is always omitted, because a short input could be
 * guessed from it.
 */
export async function describeCommit(commit: RecordedCommit, logId: LogId): Promise<CommitDescription | undefined> {
  const events: EventDescription[] = [];
  for (const [index, event] of commit.events.entries()) {
    if (!isMessagingEvent(event)) events.push(describeEvent(event, commit.firstVersion + index, await findVisibleFields(event, commit)));
  }
  if (events.length === 0) return undefined;
  const redacted = isRedacted(commit);
  const commandId = redacted ? undefined : commit.metadata?.commandId;
  const commandIdHidden = commandId !== undefined && !randomId.test(commandId);
  return {
    commit: commit.commit,
    stream: commit.stream,
    time: toIsoTime(commit.time),
    position: formatPosition(lastPositionOf(logId, commit)),
    commandId: commandIdHidden ? null : (commandId ?? null),
    commandIdHidden,
    redacted,
    events,
  };
}

function describeEvent({ type, ...stored }: DomainEvent, version: number, fields: EventDescription['fields']): EventDescription {
  return { version, type, fields, fieldsHidden: Object.keys(stored).length > Object.keys(fields).length };
}
