import { changeRequirement, readRequirement } from '../../network/extension/rule/requirement.ts';
import { dropExtensionTables } from '../../network/extension/tables/schemas.ts';
import { JobFailed } from '../jobs/job-failed.ts';
import { defineJob, requireReadSide } from '../jobs/job.ts';

export const removeExtensionJob = defineJob('remove-extension', {}, async (node) => {
  const { log, clock, membership } = node;
  const { database, projections } = requireReadSide(node);
  // A node that has the module would recreate the tables, and go on applying the rule.
  const names = membership.members().flatMap(({ id, name = id, extension }) => (extension === undefined ? [] : [name]));
  if (names.length > 0)
    throw new JobFailed(
      'EXTENSION_IN_USE',
      `the extension is running on ${names.join(', ')}: stop Starling there, or restart it without --extension`,
    );

  const droppedVersions = await dropExtensionTables(database);
  const current = await readRequirement(log);
  if (current.name !== null && !(await changeRequirement({ log, database, clock, projections }, current, null)))
    throw new JobFailed('EXTENSION_CHANGED', 'another node changed the required extension at the same time: run the command again');
  return { required: current.name, droppedVersions };
});
