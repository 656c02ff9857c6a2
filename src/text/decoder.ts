/** A file is UTF-8, unless it begins with the byte order mark of UTF-16, as Excel's "Unicode Text" does. */
export function encodingOf([first, second]: Uint8Array): string {
  return first === 0xff && second === 0xfe ? 'utf-16le' : first === 0xfe && second === 0xff ? 'utf-16be' : 'utf-8';
}

/** Decodes a whole file. Returns undefined if it has another encoding. UTF-16 without a mark can be valid UTF-8 with zero bytes. */
export function decodeFile(bytes: Uint8Array): string | undefined {
  try {
    return bytes.subarray(0, 2).includes(0) ? undefined : new TextDecoder(encodingOf(bytes), { fatal: true }).decode(bytes);
  } catch {
    return undefined;
  }
}

export const encodingAdvice = 'save the file again as UTF-8 (choose "CSV UTF-8" in Excel, or the encoding "UTF-8" in Notepad)';
