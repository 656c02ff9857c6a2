import { crc32 } from 'node:zlib';
import { confirmedEnd } from '../../../events/confirmed-end.ts';
import { LogUnavailable, type EventLog, type RecordedCommit } from '../../../events/event-log.ts';
import { FeedError } from './feed-error.ts';

// A cursor is also the id of an event. Consumers store cursors and compare them as strings, so this format is permanent:
//
//   version (1) | site (3) | commit (8) | index (2) | checksum (4); big-endian, in hexadecimal
//
// A restore changes the log's id, and reuses the commit numbers after the backup. A cursor therefore identifies its site by the namespace,
// which a restore preserves, and its commit by a checksum. The checksum covers the commit's time, stream and version, which redaction never
// changes.

const cursorPattern = /^01[\da-f]{6}00[01][\da-f]{25}$/;
const siteDigits = 8;

/** The location of an event. The beginning of the log has no commit. */
export interface Point {
  readonly commit: RecordedCommit | undefined;
  readonly index: number;
}

const beginning: Point = { commit: undefined, index: 0 };

export const commitNumberOf = ({ commit }: Point): number => commit?.commit ?? 0;

/**
 * Decodes a cursor without checking that it belongs to this log.
 * @throws {FeedError}
 */
export function parseCursor(text: string): { readonly commit: number; readonly index: number } {
  if (!cursorPattern.test(text))
    throw new FeedError(
      'CURSOR_INVALID',
      'This is not a cursor of the event feed. Use the "id" of an event, the "next" of a page, or "now".',
    );
  return { commit: Number.parseInt(text.slice(siteDigits, 24), 16), index: Number.parseInt(text.slice(24, 28), 16) };
}

export class Cursors {
  readonly #log: EventLog;
  /** The first 14 bytes of a cursor, followed by the time and the version. It is reused, because every event needs a cursor. */
  readonly #bytes = Buffer.alloc(30);

  constructor(log: EventLog) {
    this.#log = log;
    this.#bytes.writeUInt32BE(crc32(log.namespace));
    this.#bytes[0] = 1;
  }

  format(point: Point): string {
    const { commit, index } = point;
    const bytes = this.#bytes;
    const number = commitNumberOf(point);
    bytes.writeUInt32BE(Math.floor(number / 2 ** 32), 4);
    bytes.writeUInt32BE(number >>> 0, 8);
    bytes.writeUInt16BE(index, 12);
    bytes.writeDoubleBE(commit?.time ?? 0, 14);
    bytes.writeDoubleBE(commit?.firstVersion ?? 0, 22);
    bytes.writeInt32BE(checksum(bytes, commit?.stream ?? ''), 14);
    return bytes.toString('hex', 0, 18);
  }

  /**
   * Resolves a consumer's `after` argument.
   * @throws {FeedError} unless this log contains the event that the cursor was created for.
   */
  async resolve(after: string | undefined): Promise<Point> {
    if (after === undefined) return beginning;
    if (after === 'now') return this.endOf((await confirmedEnd(this.#log))?.position.commit ?? 0);
    const point = await this.find(after);
    if (point) return point;
    throw new FeedError(
      'CURSOR_INVALID',
      'The event of this cursor is not in the event log, which may have been restored from an earlier backup. Discard what you derived from the lost events, and continue from an earlier cursor or start again without one.',
    );
  }

  /**
   * Returns undefined if this log does not contain the cursor's event.
   * @throws {FeedError} if it is not a cursor of this site.
   */
  async find(after: string): Promise<Point | undefined> {
    const { commit, index } = parseCursor(after);
    if (!after.startsWith(this.format(beginning).slice(0, siteDigits)))
      throw new FeedError(
        'CURSOR_INVALID',
        'This cursor belongs to a different event log. Check that you are reading from the right server, or start again without the cursor.',
      );
    const point = { commit: commit === 0 ? undefined : await this.#readCommit(commit), index };
    return this.format(point) === after ? point : undefined;
  }

  /** Returns the last event of a commit that is known to exist. */
  async endOf(number: number): Promise<Point> {
    if (number === 0) return beginning;
    const commit = await this.#readCommit(number);
    if (commit === undefined) throw new LogUnavailable(`cannot read commit ${number}`);
    return { commit, index: commit.events.length - 1 };
  }

  /** A lagging replica may lack the commit, so only a confirmed leader is trusted to report that it does not exist. */
  async #readCommit(commit: number): Promise<RecordedCommit | undefined> {
    const log = this.#log;
    const position = { logId: log.id, commit, index: 0 };
    const found = await log.commitAt(position);
    if (found !== undefined || commit > ((await confirmedEnd(log))?.position.commit ?? 0)) return found;
    const retried = await log.commitAt(position);
    if (retried === undefined && log.dense) throw new LogUnavailable(`commit ${commit} has not been replicated yet`);
    return retried;
  }
}

/** FNV-1a. For so few bytes, it is cheaper than a call into zlib. */
function checksum(bytes: Buffer, stream: string): number {
  const prime = 0x01_00_01_93;
  let hash = 0x81_1c_9d_c5 | 0;
  for (let at = 0; at < bytes.length; at += 1) hash = Math.imul(hash ^ bytes[at]!, prime);
  for (let at = 0; at < stream.length; at += 1) hash = Math.imul(hash ^ stream.charCodeAt(at), prime);
  return hash;
}
