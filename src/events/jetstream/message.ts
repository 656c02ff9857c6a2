import { crc32 } from 'node:zlib';
import { decodeCommit, encodeCommit, type UnnumberedCommit } from '../codec.ts';
import { LogCorrupt, LogUnavailable, type RecordedCommit } from '../event-log.ts';
import { parseLogId, type LogId, type StreamName } from '../ids.ts';
import type { StoredMessage } from './api.ts';
import type { EventTypes } from '../event-types.ts';

// The storage layout in JetStream, format 1. A single NATS stream, STARLING_<space>, has two kinds of subject:
//
// starling.<space>.about
//   The first message is the log's descriptor: JSON with its format, id and namespace, and the source's id if it is a copy. It is not
//   stored in the stream's metadata, because two nodes that create the stream concurrently can overwrite that (seen with 2.10.27). The
//   metadata records only the format and whether a copy is complete.
//
// starling.<space>.log.<stream>
//   Every other message is one commit: a CRC-32 (4 bytes, big-endian) of the codec's JSON, followed by that JSON. The commit number is the
//   message sequence minus one.
//
// Erasure replaces that stream with a later edition: STARLING-<n>_<space>, with the same subjects under starling.<space>.edition.<n>.
// An edition that has been replaced ends with an end marker, an empty message on its `about` subject. See `editions/switch.ts`.
export const formatVersion = 1;

const checksumBytes = 4;

export const firstEdition = 1;

/** The number comes first, because any suffix could be part of the name of another space. */
export function natsStreamOf(space: string, edition = firstEdition): string {
  return edition === firstEdition ? `STARLING_${space}` : `STARLING-${edition}_${space}`;
}

/** Returns undefined if the NATS stream is not an edition of this space's log. */
export function editionOf(space: string, natsStream: string): number | undefined {
  const edition = Number(/^STARLING-(\d+)_/.exec(natsStream)?.[1] ?? firstEdition);
  return natsStreamOf(space, edition) === natsStream ? edition : undefined;
}

function subjectPrefix(space: string, edition: number): string {
  return edition === firstEdition ? `starling.${space}` : `starling.${space}.edition.${edition}`;
}

export const descriptorSequence = 1;

export function descriptorSubject(space: string, edition = firstEdition): string {
  return `${subjectPrefix(space, edition)}.about`;
}

/** Returns the NATS subject of a stream. Pass `*` to match all streams. */
export function subjectOf(space: string, stream: StreamName | '*', edition = firstEdition): string {
  return `${subjectPrefix(space, edition)}.log.${stream}`;
}

/** Returns the subject that a message of edition `from` has in edition `to`. */
export function translateSubject(space: string, subject: string, from: number, to: number): string {
  return subjectPrefix(space, to) + subject.slice(subjectPrefix(space, from).length);
}

/** A reader has reached the end marker, and must continue in the next edition. */
export class EditionEnded extends LogUnavailable {
  constructor() {
    super('the event log is switching to a new NATS stream');
  }
}

export function isEndMarker({ subject, data }: Pick<StoredMessage, 'subject' | 'data'>): boolean {
  return data.length === 0 && subject.endsWith('.about');
}

export function sequenceOf(commit: number): number {
  return commit + descriptorSequence;
}

export function commitOf(sequence: number): number {
  return sequence - descriptorSequence;
}

export interface Descriptor {
  readonly id: LogId;
  readonly namespace: string;
  /** The id of the source, if this log is a copy. */
  readonly copyOf?: LogId;
}

export function encodeDescriptor(descriptor: Descriptor): Buffer {
  return Buffer.from(JSON.stringify({ format: formatVersion, ...descriptor }));
}

/** @throws {LogCorrupt} */
export function decodeDescriptor(data: Uint8Array): Descriptor {
  let descriptor: { readonly format?: unknown; readonly id?: unknown; readonly namespace?: unknown; readonly copyOf?: unknown };
  try {
    descriptor = JSON.parse(Buffer.from(data).toString()) as typeof descriptor;
  } catch (cause) {
    throw new LogCorrupt('the first message of the NATS stream is not a valid log descriptor', { cause });
  }
  const id = typeof descriptor.id === 'string' ? parseLogId(descriptor.id) : undefined;
  if (descriptor.format !== formatVersion || id === undefined || typeof descriptor.namespace !== 'string')
    throw new LogCorrupt('the first message of the NATS stream is not a valid log descriptor');
  const copyOf = typeof descriptor.copyOf === 'string' ? parseLogId(descriptor.copyOf) : undefined;
  return { id, namespace: descriptor.namespace, ...(copyOf && { copyOf }) };
}

export function encodeMessage(commit: UnnumberedCommit, types: EventTypes): Buffer {
  const body = encodeCommit(commit, types, checksumBytes);
  body.writeUInt32BE(crc32(body.subarray(checksumBytes)));
  return body;
}

/**
 * @throws {LogCorrupt}
 * @throws {EditionEnded}
 */
export function decodeMessage({ sequence, subject, data }: StoredMessage, types: EventTypes): RecordedCommit {
  const number = commitOf(sequence);
  if (data.length <= checksumBytes)
    throw isEndMarker({ subject, data }) ? new EditionEnded() : new LogCorrupt(`commit ${number}: is truncated`);
  // Create only one buffer view. This runs for every commit in the log, and a view costs as much as the checksum.
  const json = Buffer.from(data.buffer, data.byteOffset + checksumBytes, data.byteLength - checksumBytes);
  const checksum = ((data[0]! << 24) | (data[1]! << 16) | (data[2]! << 8) | data[3]!) >>> 0;
  if (checksum !== crc32(json)) throw new LogCorrupt(`commit ${number}: the checksum does not match the content`);
  const commit = decodeCommit(json, number, types);
  if (!subject.endsWith(`.${commit.stream}`)) throw new LogCorrupt(`commit ${number}: is stored under the subject of another stream`);
  return commit;
}
