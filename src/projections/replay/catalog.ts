import type { Queryable } from '../postgres/database.ts';
import type { SchemaName } from '../projection.ts';

// A schema can differ from its projection's declaration: a table may have been dropped by hand, or declared without a new version.

/** Returns the qualified names of the tables that exist. */
export async function findTables(db: Queryable, schema: SchemaName, names: readonly string[]): Promise<string[]> {
  const rows = await db.query<{ name: string }>({
    text: 'select name from unnest($1::text[]) as name where to_regclass(name) is not null',
    values: [names.map((name) => `${schema}.${name}`)],
  });
  return rows.map(({ name }) => name);
}

/** Describes a table or column that `reference` has and `schema` lacks, such as `the table "posts"`. */
export async function findMissingPart(db: Queryable, schema: SchemaName, reference: SchemaName): Promise<string | undefined> {
  const [missing] = await db.query<{ relname: string; attname: string; has_table: boolean }>({
    text: `select relname, attname, counterpart is not null as has_table
      from pg_class join pg_attribute wanted on attrelid = pg_class.oid, to_regclass(format('%I.%I', $1::text, relname)) counterpart
      where relnamespace = to_regnamespace($2) and relkind = 'r' and attnum > 0 and not attisdropped
        and not exists (select from pg_attribute where attrelid = counterpart and attname = wanted.attname)
      order by relname, attnum limit 1`,
    values: [schema, reference],
  });
  return missing && (missing.has_table ? `the column "${missing.relname}.${missing.attname}"` : `the table "${missing.relname}"`);
}
