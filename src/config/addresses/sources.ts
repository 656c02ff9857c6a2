import { parseUrl } from '../../text/parse-url.ts';

/** An external stream that the operator has made available to trackers. */
export interface ExternalSource {
  readonly name: string;
  readonly type: 'BLUESKY_JETSTREAM' | 'MASTODON_STREAMING' | 'NDJSON_FILE';
  /** The URLs of alternative servers for the same stream, or a file path. */
  readonly addresses: readonly string[];
}

/**
 * Parses comma-separated `NAME=ADDRESS` entries. `|` separates alternative servers for one stream.
 * @throws {Error} that names the invalid entry.
 */
export function parseExternalSources(text: string): ExternalSource[] {
  return text
    .split(',')
    .map((each) => each.trim())
    .filter(Boolean)
    .map((each) => {
      const [, name, address] = /^([\w.-]{1,50})=(.+)$/.exec(each) ?? [];
      if (name === undefined || address === undefined) throw new Error(`"${each}" must have the form NAME=ADDRESS`);
      const addresses = address.split('|');
      const type = typeOf(addresses[0]!);
      if (type !== 'NDJSON_FILE' && !addresses.every((one) => parseUrl(one) !== undefined))
        throw new Error(`the URL of "${name}" is invalid`);
      return { name, type, addresses };
    });
}

function typeOf(address: string): ExternalSource['type'] {
  if (/^wss?:/.test(address)) return 'BLUESKY_JETSTREAM';
  return /^https?:/.test(address) ? 'MASTODON_STREAMING' : 'NDJSON_FILE';
}
