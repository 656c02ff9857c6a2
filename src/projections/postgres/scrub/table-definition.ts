import type { Queryable } from '../database.ts';

/** What is needed to replace a table with a copy, beyond `create table (like …)`. */
export interface TableDefinition {
  readonly schema: string;
  readonly name: string;
  readonly owner: string;
  readonly columns: readonly string[];
  readonly key: readonly string[];
  readonly identityColumns: readonly string[];
  /** The primary key and unique constraints, as clauses for `alter table … add`. */
  readonly constraints: readonly string[];
  /** The statements that create the other indexes. */
  readonly indexes: readonly string[];
  /** The foreign keys from and to the table. */
  readonly foreignKeys: readonly { readonly child: string; readonly parent: string; readonly name: string; readonly definition: string }[];
  /** True if an administrator has added something that a copy would lose, such as a grant, view, trigger or publication. */
  readonly isCustomized: boolean;
}

const qualifiedName = (oid: string): string => `(pg_identify_object('pg_class'::regclass, ${oid}, 0)).identity`;

export async function readTableDefinition(db: Queryable, table: string): Promise<TableDefinition> {
  const [definition] = await db.query<TableDefinition>({
    text: `select relnamespace::regnamespace::text as schema, quote_ident(relname) as name, relowner::regrole::text as owner,
        array(select quote_ident(attname) from pg_attribute where attrelid = own.oid and attnum > 0 and not attisdropped order by attnum) as columns,
        array(select quote_ident(attname) from pg_constraint join pg_attribute on attrelid = conrelid and attnum = any(conkey)
          where conrelid = own.oid and contype = 'p' order by array_position(conkey, attnum)) as key,
        array(select attname::text from pg_attribute where attrelid = own.oid and attidentity <> '' order by attnum) as "identityColumns",
        array(select format('constraint %I %s', conname, pg_get_constraintdef(oid)) from pg_constraint
          where conrelid = own.oid and contype in ('p', 'u', 'x') order by conname) as constraints,
        array(select pg_get_indexdef(indexrelid) from pg_index where indrelid = own.oid
          and not exists (select from pg_constraint where conrelid = own.oid and conindid = indexrelid) order by 1) as indexes,
        array(select json_build_object('child', ${qualifiedName('conrelid')}, 'parent', ${qualifiedName('confrelid')},
            'name', quote_ident(conname), 'definition', replace(pg_get_constraintdef(oid), ' NOT VALID', ''))
          from pg_constraint where contype = 'f' and own.oid in (conrelid, confrelid) order by conname) as "foreignKeys",
        relkind <> 'r' or relrowsecurity or relreplident <> 'd' or reltablespace <> 0 or reloptions is not null
          or exists (select from aclexplode(relacl) where grantee <> relowner)
          or exists (select from pg_attribute where attrelid = own.oid and (attacl is not null or attgenerated <> ''))
          or exists (select from pg_inherits where own.oid in (inhrelid, inhparent))
          or exists (select from pg_publication_tables where schemaname || '.' || tablename = $1)
          or exists (select from pg_constraint where confrelid = own.oid and connamespace <> relnamespace)
          or exists (select from pg_depend where refclassid = 'pg_class'::regclass and refobjid = own.oid
            and classid <> all('{pg_class,pg_type,pg_constraint,pg_attrdef}'::regclass[])) as "isCustomized"
      from pg_class own where oid = $1::text::regclass`,
    values: [table],
  });
  return definition!;
}
