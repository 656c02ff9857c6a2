import type { Database, Queryable } from '../../../projections/postgres/database.ts';
import { isDataError } from '../../../projections/postgres/failures.ts';
import { Matcher } from './matcher.ts';
import type { Batch, SourceRef } from './message.ts';

/** A node loses a source if it does not renew its lease within this time. */
const leaseSeconds = 5;

export interface SourceState {
  readonly cursor: string | null;
  readonly version: string;
}

/** Acquires or renews the lease on every source that has an active tracker and is not leased by another node. */
export async function leaseSources(database: Database, node: string): Promise<SourceRef[]> {
  const rows = await database.query<{ type: SourceRef['type']; name: string }>({
    text: `update trackers.sources source set reader = $1, reader_until = now() + interval '${leaseSeconds} s'
      where (reader is null or reader = $1 or reader_until < now())
        and exists (select from trackers.trackers tracker where (tracker.type, tracker.name) = (source.type, source.name) and stopped_at is null)
      returning type, name`,
    values: [node],
  });
  return rows.map(({ type, name }) => ({ type, name: name === '' ? null : name }));
}

/** Releases this node's leases, so that another node can take over immediately. */
export async function releaseSources(database: Database, node: string): Promise<void> {
  await database.query({ text: 'update trackers.sources set reader = null, reader_until = null where reader = $1', values: [node] });
}

/** Stores a source's matching messages and its cursor in one transaction, so that no message is lost or duplicated. */
export class BatchWriter {
  private readonly source: readonly [type: SourceRef['type'], name: string];
  private readonly database: Database;
  private readonly node: string;
  private version: string | undefined;
  private matcher = new Matcher([]);
  /** The cursor from which the next batch continues. */
  cursor: string | null = null;

  constructor(database: Database, { type, name }: SourceRef, node: string) {
    this.database = database;
    this.source = [type, name ?? ''];
    this.node = node;
  }

  async open(): Promise<void> {
    const [state] = await this.database.query<SourceState>({
      text: 'select cursor, version::text from trackers.sources where type = $1 and name = $2',
      values: this.source,
    });
    this.cursor = state?.cursor ?? null;
  }

  /** Returns false if another node now has the lease, or no active tracker remains. The caller should then stop reading. */
  async store(batch: Batch): Promise<boolean> {
    try {
      return await this.storeAtomically(batch);
    } catch (error) {
      const { messages } = batch;
      if (!isDataError(error) || messages.length === 0) throw error;
      // The database rejected a message. Bisect the batch to drop that one and store the rest.
      if (messages.length === 1) return this.storeAtomically({ ...batch, messages: [], dropped: batch.dropped + 1 });
      const half = Math.ceil(messages.length / 2);
      const first = { ...batch, messages: messages.slice(0, half), seen: 0, dropped: 0, cursor: this.cursor! };
      return (await this.store(first)) && this.store({ ...batch, messages: messages.slice(half), deleted: [], deletedAuthors: [] });
    }
  }

  private async storeAtomically(batch: Batch): Promise<boolean> {
    // Our own log can be reread, so it is safe for a crash to roll back rows and cursor together. External servers may not resend.
    const synchronousCommit = this.source[0] !== 'STARLING';
    const isStored = await this.database.transaction({ synchronousCommit }, async (db) => {
      const [state] = await db.query<SourceState & { isOurs: boolean }>({
        text: 'select cursor, version::text, reader = $3 as "isOurs" from trackers.sources where type = $1 and name = $2 for update',
        values: [...this.source, this.node],
      });
      if (!state?.isOurs) return false;
      // The previous attempt may have committed even though its response was lost.
      if (state.cursor !== this.cursor) return state.cursor === batch.cursor;
      if (state.version !== this.version && !(await this.loadTrackers(db, state.version))) return false;
      await this.write(db, batch);
      await db.query({
        text: `update trackers.sources set cursor = $3, seen = seen + $4, dropped = dropped + $5, reader_until = now() + interval '${leaseSeconds} s'
          where type = $1 and name = $2`,
        values: [...this.source, batch.cursor, batch.seen, batch.dropped],
      });
      return true;
    });
    if (isStored) this.cursor = batch.cursor;
    return isStored;
  }

  private async loadTrackers(db: Queryable, version: string): Promise<boolean> {
    const trackers = await db.query<{ id: string; track: string[] }>({
      text: 'select id, track from trackers.trackers where type = $1 and name = $2 and stopped_at is null',
      values: this.source,
    });
    this.matcher = new Matcher(trackers);
    this.version = version;
    return trackers.length > 0;
  }

  private async write(db: Queryable, { messages, deleted, deletedAuthors }: Batch): Promise<void> {
    const changed = deleted.length === 0 ? [] : await deleteMessages(db, deleted);
    if (deletedAuthors.length > 0)
      await db.query({ text: 'delete from trackers.messages where author_id = any($1)', values: [deletedAuthors] });
    const matches = messages.flatMap((message) =>
      [...this.matcher.match(message)].map((tracker) => ({ tracker, ...message, text: message.postId === undefined ? message.text : '' })),
    );
    if (matches.length > 0) {
      await db.query({
        text: `with added as (
            insert into trackers.messages (tracker, message_id, author_id, author_name, text, post_id, created_at)
            select tracker, "id", "authorId", "authorName", text, "postId", to_timestamp("createdAt" / 1000.0)
            from json_to_recordset($1) as kept (tracker uuid, "id" text, "authorId" text, "authorName" text, text text, "postId" uuid, "createdAt" float8)
            on conflict do nothing returning tracker, message_id)
          update trackers.trackers set amount = amount + added.count
          from (select tracker, count(*) from added where tracker || ' ' || message_id <> all($2) group by tracker) added
          where trackers.id = added.tracker`,
        values: [JSON.stringify(matches), changed],
      });
    }
  }
}

/** Returns the deleted tracker and message pairs, so that an edited message is not counted twice. */
async function deleteMessages(db: Queryable, ids: readonly string[]): Promise<string[]> {
  const rows = await db.query<{ key: string }>({
    text: `delete from trackers.messages where message_id = any($1) returning tracker || ' ' || message_id as key`,
    values: [ids],
  });
  return rows.map(({ key }) => key);
}
