import { getRegistrationMode } from '../../network/identity/registration/service/mode.ts';
import { membersOnlySetting, writeMembersOnly } from '../../network/instance/members-only/setting.ts';
import { booleanArg, defineJob, optional } from '../jobs/job.ts';
import { asOperator } from './as-operator.ts';
import { systemStreamsOf } from '../jobs/system-streams.ts';

/** Without `enabled`, it only reads the setting. */
export const membersOnlyJob = defineJob('members-only', { enabled: optional(booleanArg) }, async (node, { enabled }, context) => {
  const { value: isOn } = await (enabled === undefined
    ? membersOnlySetting.read(node.log)
    : writeMembersOnly(systemStreamsOf(node), enabled));
  return {
    membersOnly: isOn,
    ...(isOn && node.federationSettings.federation && { federationPaused: true }),
    registration: await getRegistrationMode(asOperator(node, context)),
  };
});
