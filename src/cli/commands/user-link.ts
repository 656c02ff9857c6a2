import { findCredentials } from '../../network/identity/accounts/queries.ts';
import { makeResetLink } from '../../network/identity/password-reset/link.ts';
import { answer, jsonOption, moderated, systemSettings } from '../command.ts';
import type { CommandModule } from '../command.ts';
import { sendAsOperator, waitUntilReadable } from '../control/as-operator.ts';
import { aHandle, aText, job, optional, readSideOf } from '../control/job.ts';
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
    await waitUntilReadable(node, context);
    const { database } = readSideOf(node);
    const user = await findCredentials(database, handle);
    if (user === null) throw new JobFailed('USER_NOT_FOUND', `there is no user "${handle}": "starling user list" shows who is there`);
    const made = await makeResetLink({ database, random: node.random }, user.userId, publicUrl);
    if (made === undefined) throw new JobFailed('ACCOUNT_SUSPENDED', `${handle} is suspended: run "starling user restore ${handle}" first`);
    await sendAsOperator(node, user.userId, { type: 'RecordResetLink', by: null }, context);
    return { handle, id: user.userId, url: made.url, expiresAt: new Date(made.expiresAt).toISOString() };
  },
);
