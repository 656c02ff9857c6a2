import { getRegistrationMode } from '../../network/identity/registration/service/mode.ts';
import { readMembersOnly, writeMembersOnly } from '../../network/instance/members-only/setting.ts';
import { JobFailed } from '../jobs/job-failed.ts';
import { booleanArg, defineJob, optional, requireReadSide } from '../jobs/job.ts';
import { asOperator } from './as-operator.ts';

/** Without `enabled`, it only reads the setting. */
export const membersOnlyJob = defineJob('members-only', { enabled: optional(booleanArg) }, async (node, { enabled }, context) => {
  const { log, clock, membership } = node;
  const { database, projections } = requireReadSide(node);
  const cluster = { understands: (generation: number) => generation <= membership.supportedVersions().events };
  const setting = await (enabled === undefined
    ? readMembersOnly(log)
    : writeMembersOnly({ log, clock, database, projections }, cluster, enabled));
  if (setting === 'upgrade-required')
    throw new JobFailed(
      'UNAVAILABLE',
      'a node in the cluster runs an older version that would ignore this setting: upgrade all nodes first',
    );
  return {
    membersOnly: setting.isOn,
    ...(setting.isOn && node.federationSettings.federation && { federationPaused: true }),
    registration: await getRegistrationMode(asOperator(node, context)),
  };
});
