import type { Random } from '../../platform/random.ts';
import { elementsFrom, takeBatch, type SizedCommit } from '../batches.ts';
import { decodeEnvelope, encodeEvent, envelopeVersion } from '../codec.ts';
import type { EsdbEvent, NewEsdbEvent } from './client.ts';
import { LogCorrupt, type RecordedCommit } from '../event-log.ts';
import { newEventId } from '../ids.ts';
import type { EventTypes } from '../event-types.ts';

// Each event of a commit is stored as one EventStoreDB event, whose data is the codec's [type, version, field, …]. The commit's own fields
// are stored in the event metadata (`command` only in the first event):
//   { envelope: 1, index, count, predecessor: number | null, time, command?: [commandId, fingerprint] }
// The commit number is the server position of the last event, because that is the only position that an append returns.

interface Metadata {
  readonly envelope: unknown;
  readonly index: number;
  readonly count: number;
  readonly predecessor: unknown;
  readonly time: unknown;
  readonly command?: unknown;
}

/**
 * Encodes the events of a commit, with new random ids for every append.
 * The server acknowledges an append at an outdated version if it finds events with the same ids there, without comparing their content. Ids
 * derived from the stream and version would therefore let two writers succeed at the same version. Ids derived from the command would let
 * two nodes succeed although they decided it differently.
 */
export function toEsdbEvents(commit: Omit<RecordedCommit, 'commit'>, types: EventTypes, random: Random): NewEsdbEvent[] {
  const { predecessor, time, metadata, events } = commit;
  return events.map((event, index) => ({
    id: newEventId(random),
    type: event.type,
    data: encodeEvent(event, types),
    metadata: {
      envelope: envelopeVersion,
      index,
      count: events.length,
      predecessor,
      time,
      ...(index === 0 && metadata && { command: [metadata.commandId, metadata.fingerprint] }),
    },
  }));
}

/**
 * Returns the event's index in its commit, and the commit's event count.
 * @throws {LogCorrupt}
 */
export function indexInCommit(event: EsdbEvent): { readonly index: number; readonly count: number } {
  return parseMetadata(event);
}

/**
 * Time of the commit that the event belongs to.
 * @throws {LogCorrupt}
 */
export function timeOf(event: EsdbEvent): number {
  const { time } = parseMetadata(event);
  return Number.isSafeInteger(time) ? (time as number) : fail(event, 'has no time');
}

export interface CommitAssembler {
  /**
   * Adds the next event, and returns the commit if it is now complete.
   * @throws {LogCorrupt} if the event is out of sequence.
   */
  add(event: EsdbEvent): SizedCommit | undefined;
}

/** Reassembles commits from an ordered sequence of events. `prefix` is stripped from the stream names. */
export function createCommitAssembler(prefix: string, types: EventTypes): CommitAssembler {
  let first: EsdbEvent | undefined;
  let rows: unknown[] = [];
  let bytes = 0;
  return {
    add(event) {
      const { index, count } = parseMetadata(event);
      if (index === 0) {
        if (first !== undefined) fail(event, `comes before commit ${first.position} is complete`);
        first = event;
      }
      if (first === undefined || index !== rows.length || event.stream !== first.stream || event.revision !== first.revision + index)
        return fail(event, 'does not continue the commit before it');
      if (count !== parseMetadata(first).count) return fail(event, 'has a different event count than the rest of its commit');
      rows.push(event.data);
      bytes += estimateSize(event.data);
      if (rows.length < count) return undefined;
      const { envelope, predecessor, time, command } = parseMetadata(first);
      const stream = first.stream.slice(prefix.length);
      const recorded = decodeEnvelope([envelope, stream, first.revision, predecessor, time, command ?? null, rows], event.position, types);
      const complete = { recorded, bytes };
      [first, rows, bytes] = [undefined, [], 0];
      return complete;
    },
  };
}

/** Yields the complete commits in bounded batches. If a commit is damaged, yields the ones before it and then throws `LogCorrupt`. */
export function* assembleBatches(events: readonly EsdbEvent[], assembler: CommitAssembler): Generator<RecordedCommit[]> {
  const commits: SizedCommit[] = [];
  let decodeError: unknown;
  try {
    for (const event of events) {
      const commit = assembler.add(event);
      if (commit) commits.push(commit);
    }
  } catch (error) {
    decodeError = error;
  }
  for (let at = 0; at < commits.length;) {
    const batch = takeBatch(elementsFrom(commits, at));
    at += batch.length;
    yield batch;
  }
  if (decodeError) throw decodeError;
}

/** Estimates the JSON size of an event that the client has already parsed. An estimate is enough to bound a batch. */
function estimateSize(row: unknown): number {
  if (!Array.isArray(row)) return 0;
  return row.reduce<number>((sum, field) => sum + (typeof field === 'string' ? field.length : 0) + 4, 64);
}

function parseMetadata(event: EsdbEvent): Metadata {
  const metadata = event.metadata as Partial<Metadata> | null | undefined;
  const { index, count } = metadata ?? {};
  if (!Number.isSafeInteger(index) || !Number.isSafeInteger(count) || (index as number) < 0 || (index as number) >= (count as number))
    return fail(event, 'has no valid index within its commit');
  return metadata as Metadata;
}

function fail(event: EsdbEvent, problem: string): never {
  throw new LogCorrupt(`the event at position ${event.position}, revision ${event.revision} of ${event.stream}, ${problem}`);
}
