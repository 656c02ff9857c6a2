import type { RowMigration } from '../../model/row-migration/row-migration.ts';
import { appendSystemEvent, readLastEvent, type SystemStreamPorts } from '../../model/system-stream.ts';
import { upgradeExemptionStream } from './events.ts';

/** The value is the key, with 0 for none, so that an exemption that ends during the migration stays pending. */
const key = 'coalesce(exempt_before, 0)';

export const upgradeExemptionMigration: RowMigration<{ readonly systemStreams: SystemStreamPorts }> = {
  description: 'the rate limit exemption of accounts that predate rate limits',
  selectKeys: `select ${key} as key from starling.rate_limit_upgrade where not in_log`,
  async record({ systemStreams }, value) {
    const exemptBefore = Number(value) || null;
    for (;;) {
      const { head, event } = await readLastEvent(systemStreams.log, upgradeExemptionStream, 'UpgradeExemptionSet');
      // A recorded exemption can only end.
      if (event && (event.exemptBefore === null || exemptBefore !== null)) return;
      if (await appendSystemEvent(systemStreams, upgradeExemptionStream, head, { type: 'UpgradeExemptionSet', exemptBefore })) return;
    }
  },
  clear: `update starling.rate_limit_upgrade set in_log = true where ${key} = any($1)`,
};
