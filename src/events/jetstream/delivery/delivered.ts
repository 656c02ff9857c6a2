import { bytesPerBatchMax, commitsPerReadMax } from '../../batches.ts';
import type { StoredMessage } from '../api.ts';

interface Batch {
  readonly messages: StoredMessage[];
  bytes: number;
}

/** Buffers received messages in batches until the reader takes them. New messages are added to the last batch. */
export class DeliveredMessages {
  readonly #batches: Batch[] = [];
  bytes = 0;

  get isEmpty(): boolean {
    return this.#batches.length === 0;
  }

  add(message: StoredMessage, startsBatch: boolean): void {
    const size = message.data.length;
    let batch = this.#batches.at(-1);
    const isFull = batch && (batch.messages.length === commitsPerReadMax || batch.bytes + size > bytesPerBatchMax);
    if (batch === undefined || isFull || startsBatch) this.#batches.push((batch = { messages: [], bytes: 0 }));
    batch.messages.push(message);
    batch.bytes += size;
    this.bytes += size;
  }

  take(): readonly StoredMessage[] | undefined {
    const batch = this.#batches.shift();
    this.bytes -= batch?.bytes ?? 0;
    return batch?.messages;
  }
}
