import type { RecordedCommit } from '../../events/event-log.ts';
import { rememberedSettingsStream } from '../../network/instance/remembered-settings/events.ts';
import type { RecoveryContext } from '../recover/context.ts';
import { recallForReading } from '../remembered-settings/recall-for-reading.ts';
import { asLog, commitsOf, scan } from './commits.ts';
import type { DamagedLog } from './damaged-log.ts';

/**
 * Without its database, a repair would not know what the log has lost.
 * @throws {ConfigError} if the sound commits show that the site has an external database, and DATABASE_URL is not set.
 */
export async function requireRememberedDatabase(damaged: DamagedLog, { config, operation }: RecoveryContext): Promise<void> {
  if (config.stated.includes('database') || damaged.descriptor === undefined) return;
  const records: RecordedCommit[] = [];
  await scan(damaged.last, 'reading the settings', operation, (number) => {
    const commit = damaged.at(number);
    if (commit?.stream === rememberedSettingsStream) records.push(commit);
  });
  // The damaged log has gaps, so the stream becomes a log of its own.
  const renumbered = records.map((commit, index) => ({ ...commit, commit: index + 1, predecessor: index === 0 ? null : index }));
  const log = asLog(commitsOf(renumbered), damaged.descriptor);
  await recallForReading(config, { log, address: { engine: 'lmdb', directory: config.dataDirectory } }, ['database']);
}
