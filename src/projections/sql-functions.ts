import type { Queryable } from './postgres/database.ts';
import type { SchemaName, SqlFunction } from './projection.ts';

export const createFunctionSql = (schema: SchemaName, { name, parameters, body }: SqlFunction): string =>
  `create or replace function ${schema}.${name}(${parameters}) returns setof record stable language plpgsql as $body$${body}$body$`;

/** Creates the functions that are missing or different, so that a changed query needs no replay. */
export async function installFunctions(db: Queryable, schema: SchemaName, functions: readonly SqlFunction[] = []): Promise<void> {
  for (const each of functions) {
    const values = [`${schema}.${each.name}(${each.parameters})`, each.body];
    const current = await db.query({ text: 'select from pg_proc where oid = to_regprocedure($1) and prosrc = $2', values });
    if (current.length === 0) await db.query({ text: createFunctionSql(schema, each) });
  }
}
