import { backUpInBackground } from '../jobs/background.ts';
import { pathArg, booleanArg, defineJob, requireReadSide } from '../jobs/job.ts';
import { createBackup } from './create-backup.ts';

const parameters = { file: pathArg, force: booleanArg, withoutMedia: booleanArg, withoutReadModels: booleanArg };

/** Backs up the system that a node belongs to. */
export const backupJob = defineJob('backup', parameters, (node, options, context) => {
  const { database, projections } = requireReadSide(node);
  const startBackground = () => backUpInBackground(node, context.signal);
  return createBackup({ ...node, database, projections, dataDirectory: node.directory.path, startBackground }, options, context);
});
