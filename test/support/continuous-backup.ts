import type { ContinuousBackupStatus } from '../../src/network/instance/continuous-backup/status.ts';
import type { StatusReport } from '../../src/operations/status/node-status.ts';
import { runScripted } from './starling-process.ts';
import { eventually } from './wait-for.ts';

export const isCurrent = ({ soundAt, lagSeconds, failure }: ContinuousBackupStatus): boolean => !!soundAt && lagSeconds === 0 && !failure;

/** Polls `starling status` until the continuous backup meets a condition. */
export function waitForBackup(dataDirectory: string, condition = isCurrent): Promise<ContinuousBackupStatus> {
  async function read() {
    const { results } = await runScripted(['status', '--json', '--data', dataDirectory]);
    const status = (JSON.parse(results) as StatusReport).backups?.continuous;
    return status && condition(status) && status;
  }
  return eventually(read, `the continuous backup meets ${String(condition)}`, 120_000, 250);
}
