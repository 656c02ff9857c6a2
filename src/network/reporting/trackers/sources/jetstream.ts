import type { Clock } from '../../../../platform/clock.ts';
import { isRecord, parseRecord } from '../../../../platform/json.ts';
import { BatchBuilder } from '../message.ts';
import type { Source } from '../message.ts';
import { storableTime } from '../storable.ts';
import { readFrames } from './web-socket.ts';

// The stream of Bluesky, as "Jetstream" servers give it to anybody (version 1 of their protocol). Cursors are times, in microseconds.

const collection = 'app.bsky.feed.post';
/** Accounts move all the time: a server that is silent for longer is not well. */
const silentMs = 30_000;
/** Servers may lose or reorder a little where a replay becomes live. What comes twice is passed over. */
const rewindUs = 5_000_000;
/** Another server has another clock. */
const rewindElsewhereUs = 30_000_000;
/** So far the clock of a server may be ahead. A cursor in the future would skip what comes until then. */
const aheadMs = 3_600_000;
const rememberedMax = 200_000;
/** UTF-16 units: ten times what their rules allow. */
const textLengthMax = 10_000;

type JetstreamEvent = Readonly<Record<string, unknown>> & { readonly time_us: number };

/** `urls`: servers with the same stream. After a failure the next one has its turn. */
export function jetstream(urls: readonly string[], clock: Clock): Source {
  let server = 0;
  let hasRead = false;
  const revisions = new Revisions();
  let keptTo: string | undefined;

  return {
    // What came before the launch is not wanted, so the first read goes back to now.
    now: async () => String(clock.now() * 1_000 + rewindUs),
    async *read(cursor, signal) {
      const url = new URL(urls[server]!);
      const latestBefore = Number(cursor ?? clock.now() * 1_000);
      url.searchParams.set('wantedCollections', collection);
      url.searchParams.set('cursor', String(Math.max(0, latestBefore - (hasRead && urls.length > 1 ? rewindElsewhereUs : rewindUs))));
      hasRead = true;
      // Another node has read on, or another database took over without what was kept last.
      revisions.forget(cursor === keptTo ? 'coming' : 'all');
      let latest = latestBefore;
      let isFirst = true;
      try {
        for await (const frames of readFrames(url.href, { clock, signal, silentMs })) {
          const batch = new BatchBuilder();
          for (const event of frames.map(parseRecord)) {
            if (!isTimed(event, clock.now())) {
              batch.dropped += 1;
              continue;
            }
            // The stream is never silent for so long: the server no longer had what was between, and nobody knows how much.
            if (isFirst && event.time_us - latestBefore > silentMs * 1_000) batch.dropped += 1;
            isFirst = false;
            latest = Math.max(latest, event.time_us);
            takeEvent(event, revisions, batch);
          }
          yield batch.build(String(latest));
          // Only now the batch is kept. One that was not comes again.
          revisions.confirm();
          keptTo = String(latest);
        }
      } finally {
        server = (server + 1) % urls.length;
      }
    },
  };
}

function isTimed(event: Readonly<Record<string, unknown>> | undefined, now: number): event is JetstreamEvent {
  const time = event?.['time_us'];
  return Number.isSafeInteger(time) && (time as number) < (now + aheadMs) * 1_000;
}

/** A post that is new, changed or gone, or an account with all its posts. What was seen already changes nothing. */
function takeEvent({ did, commit, account, time_us: time }: JetstreamEvent, revisions: Revisions, batch: BatchBuilder): void {
  if (typeof did !== 'string') return;
  // Of other accounts that are not active, most come back.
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

/** Addresses of records with the newest revision that was seen. */
class Revisions {
  private readonly kept = new Map<string, string>();
  /** Of a batch that may yet fail. */
  private readonly coming = new Map<string, string>();

  isNew(id: string, revision: string): boolean {
    if ((this.coming.get(id) ?? this.kept.get(id) ?? '') >= revision) return false;
    this.coming.set(id, revision);
    return true;
  }

  confirm(): void {
    for (const [id, revision] of this.coming) {
      this.kept.delete(id);
      this.kept.set(id, revision);
    }
    this.coming.clear();
    for (const id of this.kept.keys()) {
      if (this.kept.size <= rememberedMax) return;
      this.kept.delete(id);
    }
  }

  forget(which: 'coming' | 'all'): void {
    this.coming.clear();
    if (which === 'all') this.kept.clear();
  }
}
