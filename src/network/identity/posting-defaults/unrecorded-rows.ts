import type { UnrecordedRows } from '../../model/unrecorded-rows/unrecorded-rows.ts';
import { sendRowCommand } from '../../model/unrecorded-rows/send-command.ts';
import { parseSetting } from './setting.ts';

export const unrecordedDefaults = `starling.app_notes where kind = 'posting'`;

export const unrecordedPostingDefaults: UnrecordedRows = {
  description: 'posting defaults',
  selectKeys: `select user_id as key from ${unrecordedDefaults}`,
  async record(services, userId) {
    const rows = await services.database.query<Record<string, unknown>>({
      text: `select name, value from ${unrecordedDefaults} and user_id = $1`,
      values: [userId],
    });
    for (const setting of rows.flatMap((row) => parseSetting(row) ?? []))
      await sendRowCommand(services, userId, { type: 'MigratePostingDefault', ...setting, byOperator: true }, setting.name);
  },
  clear: `delete from ${unrecordedDefaults} and user_id = any($1)`,
};
