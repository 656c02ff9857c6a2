import { giveResetLink } from '../../network/moderation/administration/service/reset-links.ts';
import { answer, jsonOption, moderated, systemSettings } from '../command.ts';
import type { CommandModule } from '../command.ts';
import { asOperator, jobFailureOf } from '../control/as-operator.ts';
import { aHandle, aText, job, optional } from '../control/job.ts';
import { JobFailed } from '../control/protocol.ts';

export const link: CommandModule = {
  spec: {
    ...systemSettings,
    settings: [...systemSettings.settings, 'publicUrl'],
    name: 'user link',
    summary: 'Print a link with which a user chooses a new password.',
    positionals: [{ name: 'HANDLE', says: 'the user who needs a new password' }],
    options: jsonOption,
  },
  async run(given, context) {
    const place = await moderated(given);
    const made = await context.doJob(linkJob, { handle: given.positionals[0], publicUrl: place.config.publicUrl }, place);
    context.terminal.say(`Give this to ${made.handle} alone. It opens the account once, within a day.`);
    return answer(given, context, made, made.url);
  },
};

export const linkJob = job(
  'reset-link',
  { handle: aHandle, publicUrl: optional(aText) },
  async (node, { handle, publicUrl = node.publicUrl ?? node.url }, context) => {
    if (publicUrl === undefined)
      throw new JobFailed('URL_UNKNOWN', 'no gateway runs here: say with --public-url where people reach the site');
    const result = await giveResetLink(asOperator(node, context), { handle, publicUrl });
    if (result.ok) return { handle, id: result.userId, url: result.url, expiresAt: new Date(result.expiresAt).toISOString() };
    if (result.error.code === 'user-not-found' || result.error.code === 'account-deleted')
      throw new JobFailed('USER_NOT_FOUND', `there is no user "${handle}": "starling user list" shows who is there`);
    throw jobFailureOf(result, { 'account-suspended': `${handle} is suspended: run "starling user restore ${handle}" first` });
  },
);
