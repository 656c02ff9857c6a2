import { isAbsolute } from 'node:path';
import { nameOfStore, type StoreAddress } from '../../config/addresses/media-store.ts';
import { none, type Config } from '../../config/config.ts';
import { readBackupLocation, readProgress, saveProgress } from '../../network/instance/continuous-backup/table.ts';
import { isOutboundBlocked } from '../../network/instance/outbound/gate.ts';
import { rememberedSettings, type RememberedSetting } from '../../network/instance/remembered-settings/setting.ts';
import type { Node } from '../../node/node.ts';
import { locationOf } from '../remembered-settings/recall.ts';
import type { OperationContext } from '../runtime/context.ts';

// A command that runs while no gateway does must copy its own changes. Otherwise a restore would revive what it took back.

/** Returns a warning if the site has a continuous backup that stays behind. `lastCommit` is the end of the log before the command. */
export async function catchUpBackup(
  node: Node,
  config: Config,
  lastCommit: number | undefined,
  operation: OperationContext,
): Promise<string | undefined> {
  const { log, membership, readSide } = node;
  if (membership.members().some(({ roles }) => roles.includes('gateway'))) return undefined;
  const end = (await log.tail())?.position.commit;
  const hasWritten = end !== lastCommit;
  const recorded = (await rememberedSettings.read(log)).value;
  const setting = recorded.get('backupTo');
  // Release 0.6.0 noted its location only in the database.
  const name = setting?.value ?? (readSide && (await readBackupLocation(readSide.database)));
  if (name === undefined || name === none) return undefined;

  const warn = (lacks: string, reason: string, remedy: string) =>
    `Warning: the continuous backup in ${name} lacks ${lacks}: ${reason}. ${remedy}`;
  const changes = 'the latest changes, so a restore would undo them';
  if (setting?.logId !== log.id || setting.location !== (await locationOf(config, node.directory)) || (await isOutboundBlocked(log))) {
    const remedy = 'If this is the live site, start Starling with its backup location, and check "starling status".';
    return hasWritten ? warn(changes, 'it may belong to another copy of the site', remedy) : undefined;
  }
  if (!hasWritten && (!readSide || (await readProgress(readSide.database))?.copiedCommit === end)) return undefined;

  const start = 'start Starling, and wait until "starling status" shows that the backup is up to date.';
  const location = findAddress(setting, config);
  if (!location || !readSide) {
    const variable = location ? 'DATABASE_URL' : 'STARLING_BACKUP_TO';
    return warn(changes, `this command needs ${variable} to write to it`, `Run it again with the server's value, or ${start}`);
  }
  const [{ continuousSourceOf }, { writeOnce }] = await Promise.all([import('./service.ts'), import('./write/write-once.ts')]);
  const lacksSiteKey = (recorded.get('siteKey')?.value ?? none) !== none && !(config.siteKey && 'hex' in config.siteKey);
  const source = continuousSourceOf(node, location, config, operation.signal);
  const { progress, failure } = await writeOnce(source, { lacksSiteKey }, operation);
  const report = { location: name, holder: node.id, leaseMs: 0, progress: { startedAt: node.clock.now(), ...progress } };
  await saveProgress(readSide.database, report);
  return failure && warn(failure.lacks ?? changes, failure.reason, `To catch up, ${start}`);
}

/** The shell may have another site's location, so it only supplies the credentials. */
function findAddress({ value }: RememberedSetting, { backupTo }: Config): StoreAddress | undefined {
  if (isAbsolute(value)) return { folder: value };
  return backupTo && nameOfStore(backupTo) === value ? backupTo : undefined;
}
