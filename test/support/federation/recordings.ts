import { readFileSync } from 'node:fs';

export interface Recording extends Readonly<Record<'software' | 'method' | 'url' | 'body' | 'publicKeyPem', string>> {
  readonly headers: Record<string, string>;
}

/** Returns the signed requests of real servers in `test/samples`. */
export function readRecordings(): Recording[] {
  return ['federation-requests.jsonl', 'federation-requests-2.jsonl']
    .flatMap((name) =>
      readFileSync(new URL(`../../samples/${name}`, import.meta.url), 'utf8')
        .trim()
        .split('\n'),
    )
    .map((line) => JSON.parse(line) as Recording);
}
