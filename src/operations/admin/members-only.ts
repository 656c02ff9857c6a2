import { getRegistrationMode } from '../../network/identity/registration/service/mode.ts';
import { readMembersOnly, writeMembersOnly } from '../../network/instance/members-only/setting.ts';
import { booleanArg, defineJob, optional, requireReadSide } from '../jobs/job.ts';
import { asOperator } from './as-operator.ts';

/** Without `enabled`, it only reads the setting. */
export const membersOnlyJob = defineJob('members-only', { enabled: optional(booleanArg) }, async (node, { enabled }, context) => {
  const { log, clock } = node;
  const { database, projections } = requireReadSide(node);
  const setting = await (enabled === undefined ? readMembersOnly(log) : writeMembersOnly({ log, clock, database, projections }, enabled));
  return {
    membersOnly: setting.isOn,
    ...(setting.isOn && node.federationSettings.federation && { federationPaused: true }),
    registration: await getRegistrationMode(asOperator(node, context)),
  };
});
