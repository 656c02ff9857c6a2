import { SharedLoader } from '../../../gateway/shared-loader.ts';
import type { UserId } from '../../../events/ids.ts';
import { plainArray, textArray, type Queryable } from '../../../projections/postgres/database.ts';
import { isDataError } from '../../../projections/postgres/failures.ts';

type Value = Parameters<typeof plainArray>[0] | string | null;
type QueryInput<Name extends string> = { readonly viewer: UserId | null } & Readonly<Record<Name, Value>>;

/**
 * Batches a per-viewer query across all requests in the same event loop turn. For a small query, the round trip and startup cost more than
 * finding the rows.
 *
 * `query` can refer to `asked.viewer`, and to each of `parameters` as text. A list becomes an array literal, as in `asked.posts::uuid[]`.
 */
export function sharedStatement<Row extends object, Name extends string>(name: string, parameters: readonly Name[], query: string) {
  // `offset 0` makes PostgreSQL run the subquery separately for each request, which preserves its row order.
  const text = `select asked.request::int, found.*
    from unnest($1::uuid[], ${parameters.map((_, index) => `$${index + 2}::text[]`).join(', ')})
      with ordinality as asked (viewer, ${parameters.join(', ')}, request)
    cross join lateral (${query} offset 0) found`;

  async function read(db: Queryable, inputs: readonly QueryInput<Name>[]): Promise<Row[][]> {
    const viewers = plainArray(inputs.map(({ viewer }) => viewer));
    const values = [viewers, ...parameters.map((parameter) => textArray(inputs.map((input) => toText(input[parameter]))))];
    const results = inputs.map((): Row[] => []);
    for (const row of await db.query<Row & { request: number }>({ name, text, values })) results[row.request - 1]!.push(row);
    return results;
  }

  /** One request's invalid value, such as a forged cursor, must not fail the others. */
  async function readIsolatingErrors(db: Queryable, inputs: readonly QueryInput<Name>[]): Promise<(Row[] | Error)[]> {
    try {
      return await read(db, inputs);
    } catch (cause) {
      if (!isDataError(cause)) throw cause;
      if (inputs.length === 1) return [cause as Error];
      return (await Promise.all(inputs.map((input) => readIsolatingErrors(db, [input])))).flat();
    }
  }

  const loaders = new WeakMap<Queryable, SharedLoader<QueryInput<Name>, Row[]>>();
  return (db: Queryable, input: QueryInput<Name>): Promise<Row[]> => {
    if (!loaders.has(db)) loaders.set(db, new SharedLoader((inputs) => readIsolatingErrors(db, inputs)));
    return loaders.get(db)!.load(input);
  };
}

const toText = (value: Value): string | null => (typeof value === 'string' || value === null ? value : plainArray(value));
