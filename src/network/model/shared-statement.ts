import DataLoader from 'dataloader';
import type { UserId } from '../../events/ids.ts';
import { plainArray, textArray } from '../../projections/postgres/database.ts';
import type { Session } from '../../projections/postgres/database.ts';

/** For a loader that all requests use. It reads once in a turn of the event loop, and remembers nothing: each wants the rows as they are now. */
export const sharedByRequests = { cache: false, batchScheduleFn: (read: () => void) => void setImmediate(read) };

type Asked<List extends string> = { readonly viewer: UserId | null } & Readonly<Record<List, Parameters<typeof plainArray>[0]>>;

/**
 * A query for one viewer, sent once for all who ask in the same turn. To send and begin a small statement costs more than to find its rows.
 * `query` reads `asked.viewer`, and each of `lists` as the text of an array: `asked.posts::uuid[]`.
 */
export function sharedStatement<Row extends object, List extends string>(name: string, lists: readonly List[], query: string) {
  // With `offset 0` the query runs by itself for each request, and its rows keep their order.
  const text = `select asked.request::int, found.*
    from unnest($1::uuid[], ${lists.map((_, index) => `$${index + 2}::text[]`).join(', ')})
      with ordinality as asked (viewer, ${lists.join(', ')}, request)
    cross join lateral (${query} offset 0) found`;

  async function read(session: Session, all: readonly Asked<List>[]): Promise<Row[][]> {
    const viewers = plainArray(all.map(({ viewer }) => viewer));
    const values = [viewers, ...lists.map((list) => textArray(all.map((asked) => plainArray(asked[list]))))];
    const answers = all.map((): Row[] => []);
    for (const row of await session.query<Row & { request: number }>({ name, text, values })) answers[row.request - 1]!.push(row);
    return answers;
  }

  const loaders = new WeakMap<Session, DataLoader<Asked<List>, Row[]>>();
  return (session: Session, asked: Asked<List>): Promise<Row[]> => {
    if (!loaders.has(session)) loaders.set(session, new DataLoader((all) => read(session, all), sharedByRequests));
    return loaders.get(session)!.load(asked);
  };
}
