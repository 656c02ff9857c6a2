import type { Clock } from '../../../../platform/clock.ts';
import { isRecord, parseRecord } from '../../../../platform/json.ts';
import { BatchBuilder, type Source } from '../message.ts';
import { storableTime } from '../storable.ts';
import { readFrames } from './web-socket.ts';

// Reads Bluesky's public Jetstream (protocol version 1). Cursors are timestamps in microseconds.

const collection = 'app.bsky.feed.post';
/** The stream is always busy, so a longer silence means that the server is unhealthy. */
const idleTimeoutMs = 30_000;
/** Resume slightly early, because servers can drop or reorder events when switching from replay to live. Duplicates are skipped. */
const rewindUs = 5_000_000;
/** Rewind further when switching servers, because their clocks differ. */
const failoverRewindUs = 30_000_000;
/** The tolerated clock skew. A cursor in the future would skip all events until that time. */
const clockSkewMsMax = 3_600_000;
const revisionsMax = 200_000;
/** In UTF-16 code units, well above Bluesky's own limit. */
const textLengthMax = 10_000;

type JetstreamEvent = Readonly<Record<string, unknown>> & { readonly time_us: number };

/** `urls` lists equivalent servers. After a failure, the next one is used. */
export function jetstream(urls: readonly string[], clock: Clock): Source {
  let server = 0;
  let hasRead = false;
  const revisions = new Revisions();
  let storedCursor: string | undefined;

  return {
    // Offsets the rewind, so that the first read includes nothing from before the tracker started.
    now: async () => String(clock.now() * 1_000 + rewindUs),
    async *read(cursor, signal) {
      const url = new URL(urls[server]!);
      const latestBefore = Number(cursor ?? clock.now() * 1_000);
      url.searchParams.set('wantedCollections', collection);
      url.searchParams.set('cursor', String(Math.max(0, latestBefore - (hasRead && urls.length > 1 ? failoverRewindUs : rewindUs))));
      hasRead = true;
      // An unexpected cursor means that another node has read further, or that a database failover lost the last batch.
      revisions.clear(cursor === storedCursor ? 'pending' : 'all');
      let latest = latestBefore;
      let isFirst = true;
      try {
        for await (const frames of readFrames(url.href, { clock, signal, idleTimeoutMs })) {
          const batch = new BatchBuilder();
          for (const event of frames.map(parseRecord)) {
            if (!hasValidTime(event, clock.now())) {
              batch.dropped += 1;
              continue;
            }
            // Such a gap means that the server no longer had the events in between. Their number is unknown, so count one.
            if (isFirst && event.time_us - latestBefore > idleTimeoutMs * 1_000) batch.dropped += 1;
            isFirst = false;
            latest = Math.max(latest, event.time_us);
            applyEvent(event, revisions, batch);
          }
          yield batch.build(String(latest));
          // The generator resumes only after the batch is stored. A failed batch is read again.
          revisions.confirm();
          storedCursor = String(latest);
        }
      } finally {
        server = (server + 1) % urls.length;
      }
    },
  };
}

function hasValidTime(event: Readonly<Record<string, unknown>> | undefined, now: number): event is JetstreamEvent {
  const time = event?.['time_us'];
  return Number.isSafeInteger(time) && (time as number) < (now + clockSkewMsMax) * 1_000;
}

/** Applies a post's creation, edit or deletion, or an account's deletion. Duplicates are ignored. */
function applyEvent({ did, commit, account, time_us: time }: JetstreamEvent, revisions: Revisions, batch: BatchBuilder): void {
  if (typeof did !== 'string') return;
  // Other inactive statuses are usually temporary.
  if (isRecord(account) && (account['status'] === 'deleted' || account['status'] === 'takendown')) batch.deleteAuthor(did);
  if (!isRecord(commit) || commit['collection'] !== collection) return;
  const { rkey, rev, operation, record } = commit;
  if (typeof rkey !== 'string' || typeof rev !== 'string') return;
  const id = `at://${did}/${collection}/${rkey}`;
  if (!revisions.isNew(id, rev)) return;
  if (operation !== 'create') batch.delete(id);
  if (operation === 'delete') return;
  const { text, createdAt } = isRecord(record) ? record : {};
  if (typeof text === 'string' && text.length <= textLengthMax)
    batch.add({ id, authorId: did, authorName: did, text, createdAt: storableTime(createdAt, time / 1_000) });
  else batch.dropped += 1;
}

/** The latest revision seen for each record URI. */
class Revisions {
  private readonly confirmed = new Map<string, string>();
  /** Revisions in the batch that has not been stored yet. */
  private readonly pending = new Map<string, string>();

  isNew(id: string, revision: string): boolean {
    if ((this.pending.get(id) ?? this.confirmed.get(id) ?? '') >= revision) return false;
    this.pending.set(id, revision);
    return true;
  }

  confirm(): void {
    for (const [id, revision] of this.pending) {
      this.confirmed.delete(id);
      this.confirmed.set(id, revision);
    }
    this.pending.clear();
    for (const id of this.confirmed.keys()) {
      if (this.confirmed.size <= revisionsMax) return;
      this.confirmed.delete(id);
    }
  }

  clear(which: 'pending' | 'all'): void {
    this.pending.clear();
    if (which === 'all') this.confirmed.clear();
  }
}
