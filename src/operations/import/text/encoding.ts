import { TextDecoder } from 'node:util';

const lineFeed = 10;
const carriageReturn = 13;

/** Turns UTF-16, which Excel writes as "Unicode Text", into UTF-8. Other text passes as it is. @throws {TypeError} on broken UTF-16 */
export async function* toUtf8(blocks: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  let decoder: TextDecoder | undefined;
  let isFirst = true;
  for await (const block of blocks) {
    const encoding = isFirst ? utf16Of(block) : undefined;
    if (encoding !== undefined) decoder = new TextDecoder(encoding, { fatal: true, ignoreBOM: true });
    isFirst = false;
    yield decoder === undefined ? block : Buffer.from(decoder.decode(block, { stream: true }));
  }
  decoder?.decode();
}

/** By the byte-order mark. Without one, by the zero byte that the first character has in it, if it is a Latin one. */
function utf16Of([first, second]: Buffer): 'utf-16le' | 'utf-16be' | undefined {
  if ((first === 0xff && second === 0xfe) || (first !== 0 && second === 0)) return 'utf-16le';
  if ((first === 0xfe && second === 0xff) || (first === 0 && second !== 0 && second !== undefined)) return 'utf-16be';
  return undefined;
}

/** Old Macs, and Excel's "CSV (Macintosh)", end lines with a carriage return alone. Such files get line feeds; others pass as they are. */
export async function* toLineFeeds(blocks: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  let isOldMac: boolean | undefined;
  for await (const block of blocks) {
    isOldMac ??= endsWithCarriageReturns(block);
    if (isOldMac) for (const at of placesOf(carriageReturn, block)) block[at] = lineFeed;
    yield block;
  }
}

/** By the majority: a few carriage returns within the lines of a file are a part of its texts. */
function endsWithCarriageReturns(block: Buffer): boolean {
  let balance = 0;
  for (const at of placesOf(carriageReturn, block)) if (block[at + 1] !== lineFeed) balance++;
  if (balance > 0) for (const _ of placesOf(lineFeed, block)) balance--;
  return balance > 0;
}

function* placesOf(byte: number, block: Buffer): Generator<number> {
  for (let at = block.indexOf(byte); at >= 0; at = block.indexOf(byte, at + 1)) yield at;
}
