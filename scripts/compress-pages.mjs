// Precompresses the web assets at the highest level. The gateway serves these files unchanged.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { extname, join } from 'node:path';
import { brotliCompressSync, constants, gzipSync } from 'node:zlib';

const compressible = new Set(['.css', '.js', '.json', '.md', '.svg', '.txt']);

export function compressPages(folder) {
  for (const name of readdirSync(folder, { recursive: true })) {
    if (!compressible.has(extname(name))) continue;
    const path = join(folder, name);
    const content = readFileSync(path);
    const forms = {
      br: brotliCompressSync(content, { params: { [constants.BROTLI_PARAM_SIZE_HINT]: content.length } }),
      gz: gzipSync(content, { level: 9 }),
    };
    for (const [ending, compressed] of Object.entries(forms)) {
      if (compressed.length < content.length) writeFileSync(`${path}.${ending}`, compressed);
    }
  }
}
