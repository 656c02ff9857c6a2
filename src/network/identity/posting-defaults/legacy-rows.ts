import type { LegacyRows } from '../../model/legacy-rows/legacy-rows.ts';
import { sendLegacyRowCommand } from '../../model/legacy-rows/send-command.ts';
import { parseSetting } from './setting.ts';

export const legacyDefaults = `starling.app_notes where kind = 'posting'`;

export const legacyPostingDefaults: LegacyRows = {
  description: 'posting defaults',
  selectKeys: `select user_id as key from ${legacyDefaults}`,
  async record(services, userId) {
    const rows = await services.database.query<Record<string, unknown>>({
      text: `select name, value from ${legacyDefaults} and user_id = $1`,
      values: [userId],
    });
    for (const setting of rows.flatMap((row) => parseSetting(row) ?? []))
      await sendLegacyRowCommand(services, userId, { type: 'MigratePostingDefault', ...setting, byOperator: true }, setting.name);
  },
  clear: `delete from ${legacyDefaults} and user_id = any($1)`,
};
