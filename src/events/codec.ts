import { limits } from '../config/limits.ts';
import type { DomainEvent, EventDefinition, EventType, EventTypes } from './event-types.ts';
import { LogCorrupt, type NewCommit, type NonEmpty, type RecordedCommit, type StreamHead } from './event-log.ts';
import type { CommandId, StreamName } from './ids.ts';

// The storage format. A commit is encoded as compact UTF-8 JSON:
//   [1, stream, firstVersion, predecessor | null, time, [commandId, fingerprint] | null, [event, …]]
// Each event is [type, version, field, …]. The leading 1 is the envelope version.
// The commit number is not included, because the log assigns it.
export const envelopeVersion = 1;

export type UnnumberedCommit = Omit<RecordedCommit, 'commit'>;

/** Returns a new commit exactly as readers will see it. Properties that are not part of the storage format are dropped. */
export function toRecordedCommit(
  commit: number,
  stream: StreamName,
  after: StreamHead | undefined,
  { time, metadata, events }: NewCommit,
  types: EventTypes,
): RecordedCommit {
  const firstVersion = after === undefined ? 0 : after.version + 1;
  const predecessor = after === undefined ? null : after.position.commit;
  const normalized = events.map((event) => normalize(event, types)) as unknown as NonEmpty<DomainEvent>;
  // Two literals instead of a spread, which would cost as much as encoding.
  if (metadata === undefined) return { commit, stream, firstVersion, predecessor, time, events: normalized };
  const { commandId, fingerprint } = metadata;
  return { commit, stream, firstVersion, predecessor, time, metadata: { commandId, fingerprint }, events: normalized };
}

function normalize(event: DomainEvent, types: EventTypes): DomainEvent {
  const definition = definitionOf(event.type, types);
  return definition.fromFields(definition.toFields(event));
}

/** Leaves `reserve` bytes before the JSON, for the adapter to fill. */
export function encodeCommit(commit: UnnumberedCommit, types: EventTypes, reserve = 0): Buffer {
  const json = JSON.stringify(toEnvelope(commit, types));
  const bytes = Buffer.allocUnsafe(reserve + Buffer.byteLength(json));
  bytes.write(json, reserve);
  return bytes;
}

/** Returns the array that `encodeCommit` serializes. */
export function toEnvelope({ stream, firstVersion, predecessor, time, metadata, events }: UnnumberedCommit, types: EventTypes): unknown[] {
  const command = metadata ? [metadata.commandId, metadata.fingerprint] : null;
  return [envelopeVersion, stream, firstVersion, predecessor, time, command, events.map((event) => encodeEvent(event, types))];
}

/** Encodes an event as its type, its schema version and its fields. */
export function encodeEvent(event: DomainEvent, types: EventTypes): unknown[] {
  const definition = definitionOf(event.type, types);
  const row: unknown[] = [event.type, definition.oldest?.(event).version ?? definition.version];
  for (const field of definition.toFields(event)) row.push(field);
  return row;
}

/**
 * Decodes a commit, upcasting older events.
 * @throws {LogCorrupt} if it is invalid. The message never includes the commit's content.
 */
export function decodeCommit(bytes: Uint8Array, commit: number, types: EventTypes): RecordedCommit {
  let envelope: unknown;
  try {
    envelope = JSON.parse((Buffer.isBuffer(bytes) ? bytes : Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength)).toString());
  } catch {
    // The parser's error message quotes the input, which may contain personal data.
    throw new LogCorrupt(`commit ${commit}: is not JSON`, { commit });
  }
  return decodeEnvelope(envelope, commit, types);
}

/**
 * Like `decodeCommit`, for JSON that has already been parsed.
 * @throws {LogCorrupt}
 */
export function decodeEnvelope(envelope: unknown, commit: number, types: EventTypes): RecordedCommit {
  // This is a hot path, because every subscriber decodes the whole log. Fields are read by index: destructuring costs as much as parsing.
  const fail = (problem: string, kind: LogCorrupt['kind'] = 'log'): never => {
    throw new LogCorrupt(`commit ${commit}: ${problem}`, { commit, kind });
  };
  if (!isArray(envelope)) return fail('is not an array');
  if (envelope[0] !== envelopeVersion)
    return fail(`has envelope version ${Number(envelope[0])}, which this version of Starling cannot read`, 'newer-version');
  if (envelope.length !== 7) return fail('has an envelope of the wrong length');
  const stream = envelope[1];
  const firstVersion = envelope[2];
  const predecessor = envelope[3];
  const time = envelope[4];
  const command = envelope[5];
  const rows = envelope[6];
  if (typeof stream !== 'string' || stream === '') return fail('has no stream name');
  if (!isCount(firstVersion)) return fail('has no first version');
  if (predecessor !== null && !(isCount(predecessor) && predecessor < commit)) return fail('has a predecessor that does not precede it');
  if ((predecessor === null) !== (firstVersion === 0)) return fail('has a first version that is inconsistent with its predecessor');
  if (!Number.isSafeInteger(time)) return fail('has no time');
  if (command !== null && !isCommand(command)) return fail('has metadata of an unknown shape');
  if (!isArray(rows) || rows.length === 0 || rows.length > limits.eventsPerCommitMax) return fail('has no events');
  const decoded: DomainEvent[] = [];
  for (const row of rows) decoded.push(decodeEvent(row, types, commit, decoded.length));
  const events = decoded as unknown as NonEmpty<DomainEvent>;
  if (command === null) return { commit, stream: stream as StreamName, firstVersion, predecessor, time: time as number, events };
  const metadata = { commandId: command[0] as CommandId, fingerprint: command[1] };
  return { commit, stream: stream as StreamName, firstVersion, predecessor, time: time as number, metadata, events };
}

function decodeEvent(row: unknown, types: EventTypes, commit: number, index: number): DomainEvent {
  const fail = (problem: string, kind: LogCorrupt['kind'] = 'log'): never => {
    throw new LogCorrupt(`commit ${commit}: event ${index} ${problem}`, { commit, kind });
  };
  if (!isArray(row)) return fail('is not an array');
  const type = row[0];
  const writtenVersion = row[1];
  if (typeof type !== 'string' || !Object.hasOwn(types, type))
    return fail('has a type that this version of Starling does not know', 'newer-version');
  const definition = definitionOf(type as EventType, types);
  if (!isCount(writtenVersion) || writtenVersion > definition.version)
    return fail(`(${type}) has a schema version that this version of Starling does not know`, 'newer-version');
  let fields: readonly unknown[] = row.slice(2);
  for (let version = writtenVersion; version < definition.version; version += 1) {
    const upcast = definition.upcasters?.[version];
    if (upcast === undefined) return fail(`(${type}) has schema version ${version}, for which there is no upcaster`);
    fields = upcast(fields);
  }
  return definition.fits(fields) ? definition.fromFields(fields) : fail(`(${type}) has fields of the wrong shape`);
}

function definitionOf(
  type: EventType,
  types: EventTypes,
): Omit<EventDefinition<DomainEvent, readonly unknown[]>, 'personal' | 'redaction'> {
  return types[type];
}

/** `Array.isArray` with a stricter type. */
function isArray(value: unknown): value is readonly unknown[] {
  return Array.isArray(value);
}

function isCount(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) >= 0;
}

function isCommand(value: unknown): value is [string, string] {
  return Array.isArray(value) && value.length === 2 && typeof value[0] === 'string' && typeof value[1] === 'string';
}

/** Returns the event generation that a node must support to read this event. */
export function generationOf(event: DomainEvent, types: EventTypes): number {
  const definition: Pick<EventDefinition<DomainEvent, readonly unknown[]>, 'oldest' | 'generation'> = types[event.type];
  return definition.oldest?.(event).generation ?? definition.generation;
}

/** Returns the newest event generation that a node with these event types can read. */
export function newestGeneration(types: EventTypes): number {
  return Math.max(...Object.values(types).map(({ generation }) => generation));
}
