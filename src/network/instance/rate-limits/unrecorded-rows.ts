import type { UnrecordedRows } from '../../model/unrecorded-rows/unrecorded-rows.ts';
import type { SystemStreamPorts } from '../../model/settings/system-stream.ts';
import { recordedExemption } from './upgrade.ts';

/** The value is the key, with 0 for none, so that an exemption that ends while it is being recorded stays pending. */
const key = 'coalesce(exempt_before, 0)';

export const unrecordedExemption: UnrecordedRows<{ readonly systemStreams: SystemStreamPorts }> = {
  description: 'the rate limit exemption of accounts that predate rate limits',
  selectKeys: `select ${key} as key from starling.rate_limit_upgrade where not in_log`,
  async record({ systemStreams }, value) {
    const exemptBefore = Number(value) || null;
    // A recorded exemption can only end.
    await recordedExemption.change(systemStreams, (recorded) =>
      recorded && (recorded.exemptBefore === null || exemptBefore !== null) ? [] : [{ type: 'UpgradeExemptionSet', exemptBefore }],
    );
  },
  clear: `update starling.rate_limit_upgrade set in_log = true where ${key} = any($1)`,
};
