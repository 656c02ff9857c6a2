import { viewerOf } from '../../../gateway/context.ts';
import type { Context } from '../../model/context.ts';

/** A per-viewer key-value store for one `kind` of row in `app_notes`. */
export function createAppStateStore<Value>(kind: string) {
  const query = (context: Context, name: string, text: string, ...values: unknown[]) =>
    context.services.database.query<{ name: string; value: Value }>({ name, text, values: [viewerOf(context), kind, ...values] });
  const viewerRows = 'starling.app_notes where user_id = $1 and kind = $2';

  return {
    async read(context: Context): Promise<ReadonlyMap<string, Value>> {
      const rows = await query(context, 'app-notes', `select name, value from ${viewerRows} order by name`);
      return new Map(rows.map(({ name, value }) => [name, value]));
    },

    async set(context: Context, name: string, value: Value): Promise<void> {
      const upsert = 'insert into starling.app_notes values ($1, $2, $3, $4) on conflict (user_id, kind, name) do update set value = $4';
      await query(context, 'set-app-note', upsert, name, JSON.stringify(value));
    },

    /** Removes all entries if `name` is omitted. */
    async remove(context: Context, name: string | null = null): Promise<void> {
      await query(context, 'remove-app-notes', `delete from ${viewerRows} and name = coalesce($3, name)`, name);
    },
  };
}
