import { TextDecoder } from 'node:util';

const lineFeed = 10;
const carriageReturn = 13;

/**
 * Converts UTF-16 (Excel's "Unicode Text") to UTF-8, and passes other input through.
 * @throws {TypeError} on invalid UTF-16.
 */
export async function* toUtf8(blocks: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  let decoder: TextDecoder | undefined;
  let isFirst = true;
  for await (const block of blocks) {
    const encoding = isFirst ? detectUtf16(block) : undefined;
    if (encoding !== undefined) decoder = new TextDecoder(encoding, { fatal: true, ignoreBOM: true });
    isFirst = false;
    yield decoder === undefined ? block : Buffer.from(decoder.decode(block, { stream: true }));
  }
  decoder?.decode();
}

/** Detects UTF-16 from the byte order mark or, without one, from the zero byte in an initial Latin character. */
function detectUtf16([first, second]: Buffer): 'utf-16le' | 'utf-16be' | undefined {
  if ((first === 0xff && second === 0xfe) || (first !== 0 && second === 0)) return 'utf-16le';
  if ((first === 0xfe && second === 0xff) || (first === 0 && second !== 0 && second !== undefined)) return 'utf-16be';
  return undefined;
}

/** Converts CR line endings (classic Mac OS and Excel's "CSV (Macintosh)") to LF, and passes other input through. */
export async function* toLineFeeds(blocks: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  let isOldMac: boolean | undefined;
  for await (const block of blocks) {
    isOldMac ??= endsWithCarriageReturns(block);
    if (isOldMac) for (const at of indexesOf(carriageReturn, block)) block[at] = lineFeed;
    yield block;
  }
}

/** Decides by majority, because a few carriage returns may be part of the text. */
function endsWithCarriageReturns(block: Buffer): boolean {
  let balance = 0;
  for (const at of indexesOf(carriageReturn, block)) if (block[at + 1] !== lineFeed) balance++;
  if (balance > 0) for (const _ of indexesOf(lineFeed, block)) balance--;
  return balance > 0;
}

function* indexesOf(byte: number, block: Buffer): Generator<number> {
  for (let at = block.indexOf(byte); at >= 0; at = block.indexOf(byte, at + 1)) yield at;
}
