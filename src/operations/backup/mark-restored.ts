import { pauseSweeper } from '../../network/instance/media/uploads.ts';
import { rewinds } from '../../network/instance/rewinds/setting.ts';
import { stateTables } from '../../network/state-tables.ts';
import { assertSameHistory } from '../../projections/runner/checkpoints.ts';
import { defineOperation, requireReadSide } from '../runtime/operation.ts';
import { systemStreamsOf } from '../runtime/system-streams.ts';

/** Does for a copy that other tools have restored what `starling restore` does for a backup file. */
export const markRestoredOperation = defineOperation('mark-restored', {}, async (node) => {
  const { database, projections } = requireReadSide(node);
  await assertSameHistory(database, node.log, projections);
  await database.transaction({ noTimeout: true }, async (db) => {
    for (const { name, backup } of stateTables.toReversed()) if (backup === 'none') await db.query({ text: `delete from ${name}` });
    await pauseSweeper(db);
  });
  const { commit } = await rewinds.change(systemStreamsOf(node), () => [{ type: 'SiteRewound', cause: 'restore' }]);
  return { commit };
});
