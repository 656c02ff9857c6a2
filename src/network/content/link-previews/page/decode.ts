import iconv from 'iconv-lite';

const byteOrderMarks = { efbbbf: 'utf-8', fffe: 'utf-16le', feff: 'utf-16be' };

/** The HTML standard requires the declaration within 1,024 bytes, but many pages have it later. */
const prescanBytes = 16 * 1024;

/** Node's decoders for these encodings lack characters that browsers know. The values are the names in iconv-lite. */
const incomplete = new Map([
  ['euc-kr', 'cp949'],
  ['big5', 'big5hkscs'],
  ['koi8-u', 'koi8-ru'],
  ['windows-1255', 'windows-1255'],
  ['iso-8859-16', 'iso-8859-16'],
]);

/** Chooses the encoding as browsers do: by byte order mark, header or `<meta>`. Without any, it tries UTF-8 and then Windows-1252. */
export function decodeHtml(bytes: Buffer, contentType: string): string {
  const start = bytes.toString('hex', 0, 3);
  const labels = [
    Object.entries(byteOrderMarks).find(([mark]) => start.startsWith(mark))?.[1],
    /charset=["']?([\w-]+)/i.exec(contentType)?.[1],
    // A declaration that is readable as ASCII cannot be in UTF-16.
    /<meta\s[^<>]{0,200}charset ?= ?["']?(?!utf-16)([\w-]+)/i.exec(bytes.toString('latin1', 0, prescanBytes))?.[1],
  ];
  for (const label of labels) {
    const text = label && tryDecoding(bytes, label);
    if (text) return text;
  }
  return tryDecoding(bytes, 'utf-8', { fatal: true }) ?? tryDecoding(bytes, 'windows-1252') ?? '';
}

function tryDecoding(bytes: Buffer, label: string, options?: { readonly fatal: boolean }): string | undefined {
  try {
    const encoding = incomplete.has(label.toLowerCase()) ? label.toLowerCase() : new TextDecoder(label).encoding;
    const replacement = incomplete.get(encoding);
    if (replacement) return iconv.decode(bytes, replacement);
    // A truncated page may end inside a character. Without `stream`, some versions of Node also decode Windows-1252 as Latin-1.
    // Browsers decode GBK as its superset.
    return new TextDecoder(encoding === 'gbk' ? 'gb18030' : encoding, options).decode(bytes, { stream: true });
  } catch {
    return undefined;
  }
}
