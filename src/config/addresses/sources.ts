import { parseUrl } from '../../text/parse-url.ts';

/** A stream outside of this system that the operator allows. */
export interface OutsideSource {
  readonly name: string;
  readonly type: 'BLUESKY_JETSTREAM' | 'MASTODON_STREAMING' | 'NDJSON_FILE';
  /** Of servers with the same stream, or the path of a file. */
  readonly addresses: readonly string[];
}

/**
 * `NAME=ADDRESS`, several separated by commas; several servers with the same stream by `|`.
 * @throws {Error} which names the wrong one.
 */
export function parseOutsideSources(text: string): OutsideSource[] {
  return text
    .split(',')
    .map((each) => each.trim())
    .filter(Boolean)
    .map((each) => {
      const [, name, address] = /^([\w.-]{1,50})=(.+)$/.exec(each) ?? [];
      if (name === undefined || address === undefined) throw new Error(`"${each}" is not NAME=ADDRESS`);
      const addresses = address.split('|');
      const type = typeOf(addresses[0]!);
      if (type !== 'NDJSON_FILE' && !addresses.every((one) => parseUrl(one) !== undefined))
        throw new Error(`the address of "${name}" is none`);
      return { name, type, addresses };
    });
}

function typeOf(address: string): OutsideSource['type'] {
  if (/^wss?:/.test(address)) return 'BLUESKY_JETSTREAM';
  return /^https?:/.test(address) ? 'MASTODON_STREAMING' : 'NDJSON_FILE';
}
