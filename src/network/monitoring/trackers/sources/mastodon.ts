import type { Clock } from '../../../../platform/clock.ts';
import { isRecord, parseRecord } from '../../../../platform/json.ts';
import { BatchBuilder, StreamRefused, type Message, type Source } from '../message.ts';
import { storableTime } from '../storable.ts';
import { isPermanentFailure, readFrames } from './web-socket.ts';
import { htmlToText } from '../../../model/html/html-text.ts';

/** Servers ping every 30 seconds. */
const idleTimeoutMs = 90_000;
/** If the first connection takes longer than this after the tracker starts, messages are assumed to be lost. */
const connectedWithinMs = 10_000;

type Frame = Readonly<Record<string, unknown>>;

/**
 * Reads a Mastodon server's public stream. It cannot be resumed, so messages sent while disconnected are lost. `address` may include a
 * token: `https://TOKEN@HOST`. The cursor only serves to detect gaps. It holds the start time at first, and then the last message's
 * `HOST/ID`.
 */
export function mastodon(address: string, clock: Clock): Source {
  const { username: token, protocol, host } = new URL(address);
  const url = `${protocol === 'http:' ? 'ws' : 'wss'}://${host}/api/v1/streaming?stream=public`;
  const headers: Record<string, string> = token === '' ? {} : { authorization: `Bearer ${decodeURIComponent(token)}` };
  const isResumed = (cursor: string) => cursor.includes('/') || (cursor !== '' && clock.now() - Number(cursor) > connectedWithinMs);
  return {
    now: async () => String(clock.now()),
    async *read(cursor, signal) {
      let latest = cursor ?? '';
      // The number of lost messages is unknown, so a gap counts as one.
      let dropped = isResumed(latest) ? 1 : 0;
      for await (const frames of readFrames(url, { clock, signal, idleTimeoutMs, headers })) {
        const batch = new BatchBuilder();
        batch.dropped = dropped;
        for (const frame of frames.map(parseRecord)) latest = applyFrame(frame, batch, { host, now: clock.now() }) ?? latest;
        yield batch.build(latest);
        dropped = 0;
      }
    },
  };
}

/**
 * Returns the id of the added message, if any.
 * @throws {StreamRefused} because some servers reject a token only after the socket is open.
 */
function applyFrame(frame: Frame | undefined, batch: BatchBuilder, { host, now }: { host: string; now: number }): string | undefined {
  const { event, payload, error, status } = frame ?? {};
  if (typeof error === 'string') throw new (isPermanentFailure(status) ? StreamRefused : Error)(`${host}: ${error}`);
  if (event === 'delete') batch.delete(`${host}/${String(payload)}`);
  if (frame !== undefined && event !== 'update' && event !== 'status.update') return undefined;
  const post = typeof payload === 'string' ? parseRecord(payload) : undefined;
  // The author has not agreed to text search.
  if (isRecord(post?.['account']) && post['account']['indexable'] === false) return undefined;
  const message = parseStatus(post, host, now);
  if (message === undefined) {
    batch.dropped += 1;
    return undefined;
  }
  // An edit replaces the earlier version.
  if (event === 'status.update') batch.delete(message.id);
  batch.add(message);
  return message.id;
}

function parseStatus(status: Frame | undefined, host: string, now: number): Message | undefined {
  const account = status?.['account'];
  if (!status || typeof status['id'] !== 'string' || typeof status['content'] !== 'string' || !isRecord(account)) return undefined;
  return {
    id: `${host}/${status['id']}`,
    authorId: stringOrEmpty(account['url']) || stringOrEmpty(account['id']),
    authorName: stringOrEmpty(account['acct']),
    text: htmlToText(status['content']),
    createdAt: storableTime(status['created_at'], now),
  };
}

function stringOrEmpty(value: unknown): string {
  return typeof value === 'string' ? value : '';
}
