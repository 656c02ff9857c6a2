export interface FeedPage {
  /** The JSON text of each event. */
  readonly events: readonly string[];
  /** The cursor for the next page. It advances even if no event matched. */
  readonly next: string;
  /** False if the page reached the end of the log. */
  readonly hasMore: boolean;
}

export interface EncodedPage extends FeedPage {
  /** `pageJson` in UTF-8. */
  readonly body: Buffer;
}

const opening = '{"events":[';
const closing = (next: string, hasMore: boolean): string => `],"next":"${next}","hasMore":${hasMore}}`;

export function pageJson({ events, next, hasMore }: FeedPage): string {
  return opening + events.join(',') + closing(next, hasMore);
}

/** Encodes events directly into the response body. Measuring, joining and then encoding them would take three passes. */
export class PageWriter {
  readonly events: string[] = [];
  #buffer = Buffer.from(opening);
  #length = opening.length;

  /** Returns false if the event does not fit. The first one always fits, so that no event can block the feed. */
  add(json: string, bytesMax: number): boolean {
    const isFirst = this.events.length === 0;
    const length = this.#write(isFirst ? json : `,${json}`);
    if (length > bytesMax && !isFirst) return false;
    this.#length = length;
    this.events.push(json);
    return true;
  }

  finish(next: string, hasMore: boolean): EncodedPage {
    const length = this.#write(closing(next, hasMore));
    return { events: this.events, next, hasMore, body: this.#buffer.subarray(0, length) };
  }

  /** Returns the offset at which the text ends. */
  #write(text: string): number {
    // A UTF-16 code unit takes at most three bytes.
    const needed = this.#length + text.length * 3;
    if (needed > this.#buffer.length) {
      const grown = Buffer.allocUnsafe(needed * 2);
      this.#buffer.copy(grown, 0, 0, this.#length);
      this.#buffer = grown;
    }
    return this.#length + this.#buffer.write(text, this.#length);
  }
}
