import { answer, jsonOption, moderated, systemSettings } from '../command.ts';
import type { CommandModule } from '../command.ts';
import { linkJob } from '../../operations/admin/sign-in.ts';

export const link: CommandModule = {
  spec: {
    ...systemSettings,
    settings: [...systemSettings.settings, 'publicUrl'],
    name: 'user link',
    summary: 'Print a link with which a user chooses a new password.',
    positionals: [{ name: 'HANDLE', description: 'the user who needs a new password' }],
    options: jsonOption,
  },
  async run(given, context) {
    const place = await moderated(given);
    const made = await context.doJob(linkJob, { handle: given.positionals[0], publicUrl: place.config.publicUrl }, place);
    context.terminal.say(`Give this to ${made.handle} alone. It opens the account once, within a day.`);
    return answer(given, context, made, made.url);
  },
};
