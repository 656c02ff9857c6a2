import assert from 'node:assert/strict';
import type { AnyData } from '../graphql-client.ts';
import type { Site } from './site.ts';

const pageSize = 20;

/** A request whose cost is compared between two sizes of the site. */
export interface Probe {
  /** A field such as `User.followers` or a route's path, optionally followed by a comma and the situation. */
  readonly name: string;
  /** Measures with the gateway's caches, because they are what bounds the cost. */
  readonly caches?: true;
  /** Why the cost grows. The test fails if it no longer does. */
  readonly exemption?: string;
  /** With an exemption: the buffer accesses that each further item may add. The number of statements must not grow either. */
  readonly buffersPerItemMax?: number;
  /** A write is prepared again for each repetition. */
  readonly isWrite?: true;
  /** Does the work that is not measured, and returns the request. */
  prepare(site: Site): Promise<() => Promise<unknown>>;
}

type Options = Pick<Probe, 'caches' | 'exemption' | 'buffersPerItemMax'>;

interface PageOptions extends Options {
  /** The size of the collection relative to the others. With 0, there is no deep page. */
  readonly share?: number;
}

type ReadPage = (site: Site, count: number, cursor?: string) => Promise<{ readonly length: number; readonly cursor: string | undefined }>;

/** Probes the first page, and one with many items on both sides. An empty page would be cheap, so both must be full. */
function pages(name: string, read: ReadPage, { share = 1, ...options }: PageOptions): Probe[] {
  const pageAt = (depth: number) => async (site: Site) => {
    let cursor: string | undefined;
    for (let remaining = Math.round(site.size * depth); remaining > 0;) {
      const page = await read(site, Math.min(remaining, 100), cursor);
      assert(page.length > 0 && page.cursor, 'the collection ends before the deep page');
      remaining -= page.length;
      cursor = page.cursor;
    }
    return async () => assert.equal((await read(site, pageSize, cursor)).length, pageSize, 'the page is not full');
  };
  const first = { name, prepare: pageAt(0), ...options };
  return share === 0 ? [first] : [first, { name: `${name}, deep page`, prepare: pageAt(share / 3), ...options }];
}

/** `selection` leads to one list, with `$page` in place of `first` and `after`. Its items select a `cursor`. */
export function fieldPages(name: string, user: string, selection: string, options: PageOptions = {}): Probe[] {
  const read: ReadPage = async (site, count, cursor) => {
    const range = `first: ${count}${cursor ? `, after: "${cursor}"` : ''}`;
    const items = innermost(await site.query(user, `{ ${selection.replace('$page', range)} }`));
    return { length: items.length, cursor: items.at(-1)?.cursor };
  };
  return pages(name, read, options);
}

/** For a route that accepts `limit` and sends a `Link` header. */
export function routePages(name: string, user: string, path: string, options: PageOptions = {}): Probe[] {
  const read: ReadPage = async (site, count, link) => {
    const { body, next } = await site.get(user, link ?? path, count);
    return { length: (body.statuses ?? body).length, cursor: next };
  };
  return pages(name, read, options);
}

/** `selection` leads to one number or list. It must not be zero or empty, unless `isZero` says that finding nothing is the hard case. */
export function field(
  name: string,
  user: string,
  selection: string,
  { isZero = false, ...options }: Options & { isZero?: boolean } = {},
): Probe {
  const request = async (site: Site) => {
    const value = innermost(await site.query(user, `{ ${selection} }`));
    assert.equal((Array.isArray(value) ? value.length : Number(value)) === 0, isZero, `unexpected result: ${JSON.stringify(value)}`);
  };
  return { name, prepare: async (site) => () => request(site), ...options };
}

export function route(name: string, user: string, path: string, options: Options = {}): Probe {
  return { name, prepare: async (site) => () => site.get(user, path), ...options };
}

/** Follows the first field of each object down to a list or a scalar. */
const innermost = (value: AnyData): AnyData => (value?.constructor === Object ? innermost(Object.values(value)[0]) : value);
