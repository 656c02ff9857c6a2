import { backUpInBackground } from '../runtime/background.ts';
import { pathArg, booleanArg, defineOperation, requireReadSide } from '../runtime/operation.ts';
import { createBackup } from './create-backup.ts';
import { recordSoundBackup } from '../../network/instance/damage/backups.ts';

const parameters = { file: pathArg, force: booleanArg, withoutMedia: booleanArg, withoutReadModels: booleanArg };

/** Backs up the system that a node belongs to. */
export const backupOperation = defineOperation('backup', parameters, async (node, options, context) => {
  const { database, projections } = requireReadSide(node);
  const startBackground = () => backUpInBackground(node, context.signal);
  const backup = await createBackup(
    { ...node, database, projections, dataDirectory: node.directory.path, startBackground },
    options,
    context,
  );
  if (!backup.damage) await recordSoundBackup(database, node.log, backup.createdAt);
  return backup;
});
