import type { Queryable } from './postgres/database.ts';
import type { Projection, SchemaName } from './projection.ts';

/**
 * Transfers a schema, its tables and its functions to the role that Starling runs as, which is the owner of the checkpoints table. A replay or upgrade may
 * be run by another role, such as an administrator's, and the nodes could not otherwise read the new tables.
 * If the current role cannot transfer ownership, it grants all privileges instead.
 */
export async function transferOwnership(db: Queryable, schema: string): Promise<void> {
  await db.query({
    text: `
      do $$
      declare
        owner name := (select pg_get_userbyid(relowner) from pg_class where oid = 'starling.checkpoints'::regclass);
        relation record;
        routine regprocedure;
      begin
        begin
          if exists (select from pg_namespace where nspname = '${schema}' and pg_get_userbyid(nspowner) not in (owner, 'pg_database_owner')) then
            execute format('alter schema ${schema} owner to %I', owner);
          end if;
          for relation in
            select relname from pg_class
            where relnamespace = (select oid from pg_namespace where nspname = '${schema}') and relkind in ('r', 'p', 'v') and pg_get_userbyid(relowner) <> owner
          loop
            execute format('alter table ${schema}.%I owner to %I', relation.relname, owner);
          end loop;
          for routine in select oid from pg_proc where pronamespace = to_regnamespace('${schema}') and pg_get_userbyid(proowner) <> owner loop
            execute format('alter function %s owner to %I', routine, owner);
          end loop;
        exception when insufficient_privilege then
          if current_user <> owner then
            execute format('grant all on schema ${schema} to %I', owner);
            execute format('grant all on all tables in schema ${schema} to %I', owner);
          end if;
        end;
      end $$`,
  });
}

/**
 * Checks that the current role owns the schemas that a replay will replace.
 * @throws {Error} with a suggested fix.
 */
export async function assertOwnsSchemas(db: Queryable, live: SchemaName): Promise<void> {
  const [other] = await db.query<{ schema: string; owner: string; self: string }>({
    text: `select nspname as schema, pg_get_userbyid(nspowner) as owner, current_user as self from pg_namespace
           where nspname = any($1) and not pg_has_role(nspowner, 'usage')`,
    values: [[live, `${live}_old`]],
  });
  if (other === undefined) return;
  throw new Error(
    `the schema ${other.schema} belongs to the role "${other.owner}", and "${other.self}" may not replace it: ` +
      `run the replay once as "${other.owner}" or as a superuser, with that role in DATABASE_URL, to transfer the schema back`,
  );
}

export interface MissingPrivilege {
  /** The qualified name, as `schema.table`. */
  readonly table: string;
  readonly owner: string;
  readonly role: string;
}

/** Returns the first table on which the current role lacks a privilege that it needs to serve requests. */
export async function findMissingPrivilege(db: Queryable, projections: readonly Projection[]): Promise<MissingPrivilege | undefined> {
  const [missing] = await db.query<MissingPrivilege>({
    name: 'find missing right',
    text: `select nspname || '.' || relname as table, pg_get_userbyid(relowner) as owner, current_user as role
           from pg_class join pg_namespace on pg_namespace.oid = relnamespace
           where nspname = any($1) and relkind in ('r', 'p') and not (
             has_schema_privilege(pg_namespace.oid, 'usage')
             and has_table_privilege(pg_class.oid, case nspname when 'starling' then 'insert' else 'select' end))
           order by 1 limit 1`,
    values: [['starling', ...projections.map(({ schema }) => schema)]],
  });
  return missing;
}
