// A value that exceeds NATS's message size is stored in parts, and its own key gets a list of their sequence numbers. Successive values
// alternate between two sets of keys, and the list is written last. A reader or a crash therefore never sees half of a new value.

export interface MessageStore {
  /** Returns the message's sequence number. It replaces the subject's previous message. */
  publish(subject: string, bytes: Uint8Array): Promise<number>;
  lastOn(subject: string): Promise<Uint8Array | undefined>;
  at(sequence: number): Promise<Uint8Array | undefined>;
}

interface PartList {
  readonly keySet: 'a' | 'b';
  readonly sequences: readonly number[];
}

const listPrefix = Buffer.from('stored in parts: ');

export async function writeValue(store: MessageStore, subject: string, bytes: Uint8Array, partBytes: number): Promise<void> {
  if (bytes.length <= partBytes) return void (await store.publish(subject, bytes));
  const keySet = parseList(await store.lastOn(subject))?.keySet === 'a' ? 'b' : 'a';
  const sequences: number[] = [];
  for (let at = 0; at < bytes.length; at += partBytes)
    sequences.push(await store.publish(`${subject}.${keySet}${sequences.length}`, bytes.subarray(at, at + partBytes)));
  await store.publish(subject, Buffer.concat([listPrefix, Buffer.from(JSON.stringify({ keySet, sequences } satisfies PartList))]));
}

/** Returns undefined if there is no value, or if two later ones were written while it was being read. */
export async function readValue(store: MessageStore, subject: string): Promise<Uint8Array | undefined> {
  const bytes = await store.lastOn(subject);
  const list = parseList(bytes);
  if (list === undefined) return bytes;
  const parts = await Promise.all(list.sequences.map((sequence) => store.at(sequence)));
  return parts.every((part) => part !== undefined) ? Buffer.concat(parts) : undefined;
}

function parseList(bytes: Uint8Array | undefined): PartList | undefined {
  if (bytes === undefined || !listPrefix.equals(bytes.subarray(0, listPrefix.length))) return undefined;
  return JSON.parse(Buffer.from(bytes.subarray(listPrefix.length)).toString()) as PartList;
}
