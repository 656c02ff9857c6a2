import { SharedLoader } from '../../../gateway/shared-loader.ts';
import { textArray, type Queryable } from '../../../projections/postgres/database.ts';

type Lookup<Row, Parameter extends string> = (db: Queryable, input: Readonly<Record<Parameter, string>>) => Promise<Row | undefined>;

/**
 * Returns the first row of a query that runs for every incoming post. Concurrent requests share one statement, because its round trip costs more
 * than finding a row. `query` refers to each parameter as `asked.NAME`, which is text.
 */
export function sharedLookup<Row extends object, Parameter extends string>(
  name: string,
  parameters: readonly Parameter[],
  query: string,
): Lookup<Row, Parameter> {
  type Input = Readonly<Record<Parameter, string>>;
  const text = `select asked.request::int, found.*
    from unnest(${parameters.map((_, index) => `$${index + 1}::text[]`).join(', ')}) with ordinality as asked (${parameters.join(', ')}, request)
    cross join lateral (${query} limit 1) found`;

  async function read(db: Queryable, inputs: readonly Input[]): Promise<(Row | undefined)[]> {
    const values = parameters.map((parameter) => textArray(inputs.map((input) => input[parameter])));
    const results = inputs.map((): Row | undefined => undefined);
    for (const { request, ...row } of await db.query<{ request: number }>({ name, text, values })) results[request - 1] = row as Row;
    return results;
  }

  const loaders = new WeakMap<Queryable, SharedLoader<Input, Row | undefined>>();
  return (db, input) => {
    if (!loaders.has(db)) loaders.set(db, new SharedLoader((inputs) => read(db, inputs)));
    return loaders.get(db)!.load(input);
  };
}
