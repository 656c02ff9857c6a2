import type { PostId } from '../../model/post-id.ts';
import { storableId, storableText } from './storable.ts';

export const sourceTypes = ['STARLING', 'BLUESKY_JETSTREAM', 'MASTODON_STREAMING', 'NDJSON_FILE'] as const;
export type SourceType = (typeof sourceTypes)[number];

/** A stream of messages. `name`: what the operator calls it; this system has none. */
export interface SourceName {
  readonly type: SourceType;
  readonly name: string | null;
}

/** Something that somebody wrote, here or elsewhere. */
export interface Message {
  /** The same message always has the same id: when it comes again, it is not kept twice. */
  readonly id: string;
  readonly authorId: string;
  readonly authorName: string;
  readonly text: string;
  /** Milliseconds since the epoch, as its author said. */
  readonly createdAt: number;
  /** Where it is a post of this system. Its text is then read from there. */
  readonly postId?: PostId;
}

/** What came since the last batch. `cursor`: from where to go on after it. */
export interface Batch {
  /** Messages that came, also those that were deleted at once. */
  readonly seen: number;
  readonly messages: readonly Message[];
  /** Ids of earlier messages whose text has gone or changed. */
  readonly deleted: readonly string[];
  /** Ids of authors who have left: all their earlier messages go. */
  readonly departed: readonly string[];
  /** Messages that the source or the way here has lost, as far as anybody knows. */
  readonly dropped: number;
  readonly cursor: string;
}

export interface Source {
  /** Everything after the cursor, then what comes, until the signal aborts or the connection breaks. */
  read(cursor: string | null, signal: AbortSignal): AsyncIterable<Batch>;
  /** The cursor of now. */
  now(): Promise<string>;
}

/** The server does not give us its stream, such as for a wrong token. It will say so again until somebody changes that. */
export class StreamRefused extends Error {
  readonly code = 'STREAM_REFUSED';
  override readonly name = 'StreamRefused';
}

/** Makes a batch of what comes, in its order. Texts become such as the database can hold: one bad message must not stop the others. */
export class BatchBuilder {
  private readonly messages = new Map<string, Message>();
  private readonly deleted = new Set<string>();
  private readonly departed = new Set<string>();
  private seen = 0;
  dropped = 0;

  add(message: Message): void {
    const [id, authorId] = [storableId(message.id), storableText(message.authorId)];
    this.messages.set(id, { ...message, id, authorId, authorName: storableText(message.authorName), text: storableText(message.text) });
    this.seen += 1;
  }

  delete(typed: string): void {
    const id = storableId(typed);
    this.messages.delete(id);
    this.deleted.add(id);
  }

  deleteAuthor(typed: string): void {
    const author = storableText(typed);
    for (const { id, authorId } of this.messages.values()) if (authorId === author) this.messages.delete(id);
    this.departed.add(author);
  }

  build(cursor: string): Batch {
    const { seen, dropped } = this;
    return { seen, messages: [...this.messages.values()], deleted: [...this.deleted], departed: [...this.departed], dropped, cursor };
  }
}
