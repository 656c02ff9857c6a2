import { canViewPost } from '../../../../src/network/visibility/sql.ts';
import { membersOnlySetting } from '../../../../src/network/instance/members-only/setting.ts';
import { recordedMode } from '../../../../src/network/identity/registration/mode-store.ts';
import { live } from '../../../../src/network/model/sql/live-schema.ts';
import { networkProjection } from '../../../../src/network/tables.ts';
import { asLog, commitsOf } from '../../../../src/operations/log-repair/commits.ts';
import { verifySystem } from '../../../../src/operations/verify/verify-system.ts';
import type { Database } from '../../../../src/projections/postgres/database.ts';
import { tableSql } from '../../../../src/projections/projection.ts';
import { inSchema } from '../../../../src/projections/tables/table-sql.ts';
import { operation } from '../../redaction/erase.ts';
import type { History } from './plans.ts';

const active = `(select * from ${live}.users where id not in (select user_id from ${live}.absences))`;

const exposureSql = `
  select concat(viewer.id, ' reads ', posts.id, ' ', text) as line
  from ${live}.posts, (select id from ${active} a union all select null) viewer where ${canViewPost('viewer.id')}
  union all select concat(user_id, ' reacts to ', post_id, ' with ', emoji) from ${live}.likes
    where emoji is not null and user_id in (select id from ${active} a) and post_id in (select posts.id from ${live}.posts, (select null::uuid as id) viewer where ${canViewPost('viewer.id')})
  union all select concat('staff read ', post_id) from ${live}.mod_record where post_id is not null
  union all select concat(handle, ' logs in with ', password_hash) from ${active} a where password_hash <> '!'
  union all select concat(handle, ' accepts any follower') from ${active} a where id not in (select user_id from ${live}.locks where ended is null)
  union all select concat(handle, ' is in group ', g.id) from ${active} a join ${live}.conversation_groups g on a.id::text = any(founders)
    where not exists (select from ${live}.group_members where (conversation, user_id, is_member) = (g.id, a.id, false))`;

/** Returns a function that projects a history, and lists who can read or do what, and the faults that `verify` finds. */
export async function createInspector(database: Database): Promise<(history: History) => Promise<string[]>> {
  const { tables, write, cleanUp } = networkProjection;
  await database.query({ text: `create schema ${live}; ${inSchema(tables.map(tableSql).join(';'), live)}` });
  return async (history) => {
    const log = asLog(commitsOf(history.commits), history);
    const rows = await database.transaction({ noTimeout: true }, async (db) => {
      await db.query({ text: tables.map(({ name }) => `delete from ${live}.${name}`).join(';') });
      await write(db, live, history.commits);
      while (await cleanUp?.step(db, live));
      return db.query<{ line: string }>({ text: exposureSql });
    });
    const { faults } = await verifySystem({ log, database: undefined }, { sample: { users: 0, seed: 1 } }, operation);
    const mode = (await recordedMode.read(log)).value;
    return [
      ...rows.map(({ line }) => line),
      ...((await membersOnlySetting.read(log)).value ? [] : ['visitors can read']),
      ...(mode === 'CLOSED' ? [] : [`registration is ${mode}`]),
      ...faults.filter(({ count }) => count > 0).map((fault) => JSON.stringify(fault)),
    ];
  };
}
