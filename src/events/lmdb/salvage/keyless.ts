import { checksumBytes, headerBytes } from '../format.ts';

const polynomial = 0xedb88320;
const [quote, backslash, open, close] = Buffer.from('"\\[]');

/**
 * Derives the length and number of the commit at the start of `bytes`, for a commit whose key is lost. The number seeds the checksum, so
 * running the CRC backwards yields it. A damaged commit yields a random 32-bit number, which is almost never that of a missing commit.
 */
export function identifyCommit(bytes: Buffer): { readonly commit: number; readonly length: number } | undefined {
  const length = endOfJson(bytes);
  if (length === undefined) return undefined;
  let crc = ~bytes.readUInt32BE();
  for (let at = length - 1; at >= checksumBytes; at -= 1) {
    for (let bit = 0; bit < 8; bit += 1) crc = crc < 0 ? ((crc ^ polynomial) << 1) | 1 : crc << 1;
    crc ^= bytes[at]!;
  }
  return { commit: ~crc >>> 0, length };
}

function endOfJson(bytes: Buffer): number | undefined {
  for (let at = headerBytes, depth = 0, isInString = false; at < bytes.length && bytes[at] !== 0; at += 1) {
    if (bytes[at] === backslash) at += 1;
    else if (bytes[at] === quote) isInString = !isInString;
    else if (!isInString && bytes[at] === open) depth += 1;
    else if (!isInString && bytes[at] === close && --depth === 0) return at + 1;
  }
  return undefined;
}
