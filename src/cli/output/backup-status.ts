import type { BackupStatus } from '../../network/instance/damage/backups.ts';
import { section } from '../terminal/arguments.ts';
import { duration } from '../terminal/progress.ts';

export function describeBackups(backups: BackupStatus | null | undefined): string[] {
  if (!backups) return [];
  const { soundAt, ageSeconds, continuous } = backups;
  const age = ageSeconds === null ? 'none recorded: see docs/running/backups.md' : `${duration(ageSeconds)} ago, at ${soundAt}`;
  const rows: [string, string][] = [['last sound backup', age]];
  if (continuous) {
    const { location, folder, lagSeconds, failure, fullBackupAt, stateTablesAt, notes } = continuous;
    const lag = lagSeconds === 0 ? 'up to date' : `${duration(lagSeconds)} behind`;
    rows.push(['continuous backup', `${failure === null ? '' : 'FAILING, '}${lag}, in ${location}`]);
    if (folder) rows.push(['its folder', folder]);
    rows.push(['its full backup', fullBackupAt ?? (failure === null ? 'not complete yet' : 'none known')]);
    if (stateTablesAt) rows.push(['its state tables', stateTablesAt]);
    for (const note of notes) rows.push(['note', note]);
  }
  return section('Backups', rows);
}
