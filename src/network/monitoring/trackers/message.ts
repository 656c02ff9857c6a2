import type { PostId } from '../../model/values/post-id.ts';
import { storableId, storableText } from './storable.ts';

export const sourceTypes = ['STARLING', 'BLUESKY_JETSTREAM', 'MASTODON_STREAMING', 'NDJSON_FILE'] as const;
export type SourceType = (typeof sourceTypes)[number];

/** Identifies a source. `name` is chosen by the operator, and is null for this site's own posts. */
export interface SourceRef {
  readonly type: SourceType;
  readonly name: string | null;
}

/** A post from this site or an external source. */
export interface Message {
  /** A stable id, used for deduplication. */
  readonly id: string;
  readonly authorId: string;
  readonly authorName: string;
  readonly text: string;
  /** In epoch milliseconds, as claimed by the author. */
  readonly createdAt: number;
  /** Set for local posts, whose text is read from the read model instead of being copied. */
  readonly postId?: PostId;
}

/** The changes since the previous batch. `cursor` is the point from which to resume after this one. */
export interface Batch {
  /** The number of messages received, including those deleted within the batch. */
  readonly seen: number;
  readonly messages: readonly Message[];
  /** The ids of earlier messages that were deleted or edited. */
  readonly deleted: readonly string[];
  /** The ids of deleted accounts, whose earlier messages must all be removed. */
  readonly deletedAuthors: readonly string[];
  /** The number of messages known to be lost at the source or in transit. */
  readonly dropped: number;
  readonly cursor: string;
}

export interface Source {
  /** Yields everything after the cursor and then follows the source, until the signal aborts or the connection fails. */
  read(cursor: string | null, signal: AbortSignal): AsyncIterable<Batch>;
  /** Returns a cursor for the current end of the source. */
  now(): Promise<string>;
}

/** The server denied access to its stream, for example because of an invalid token. Retrying will not help. */
export class StreamRefused extends Error {
  readonly code = 'STREAM_REFUSED';
  override readonly name = 'StreamRefused';
}

/** Collects changes into a batch, in order. Text is sanitized for the database, so that one bad message cannot block the others. */
export class BatchBuilder {
  private readonly messages = new Map<string, Message>();
  private readonly deleted = new Set<string>();
  private readonly deletedAuthors = new Set<string>();
  private seen = 0;
  dropped = 0;

  add(message: Message): void {
    const [id, authorId] = [storableId(message.id), storableText(message.authorId)];
    this.messages.set(id, { ...message, id, authorId, authorName: storableText(message.authorName), text: storableText(message.text) });
    this.seen += 1;
  }

  delete(rawId: string): void {
    const id = storableId(rawId);
    this.messages.delete(id);
    this.deleted.add(id);
  }

  deleteAuthor(rawId: string): void {
    const author = storableText(rawId);
    for (const { id, authorId } of this.messages.values()) if (authorId === author) this.messages.delete(id);
    this.deletedAuthors.add(author);
  }

  build(cursor: string): Batch {
    const { seen, dropped } = this;
    return {
      seen,
      messages: [...this.messages.values()],
      deleted: [...this.deleted],
      deletedAuthors: [...this.deletedAuthors],
      dropped,
      cursor,
    };
  }
}
