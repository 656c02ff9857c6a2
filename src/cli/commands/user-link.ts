import { printResult, jsonOption, adminJobTarget, systemSettings } from '../command.ts';
import type { CommandModule } from '../command.ts';
import { linkJob } from '../../operations/admin/sign-in.ts';

export const link: CommandModule = {
  spec: {
    ...systemSettings,
    settings: [...systemSettings.settings, 'publicUrl'],
    name: 'user link',
    summary: 'Print a password reset link for a user.',
    positionals: [{ name: 'HANDLE', description: 'the user who needs a new password' }],
    options: jsonOption,
  },
  async run(given, context) {
    const target = await adminJobTarget(given);
    const reset = await context.doJob(linkJob, { handle: given.positionals[0], publicUrl: target.config.publicUrl }, target);
    context.terminal.notice(
      `Send this link only to ${reset.handle}: it gives access to the account. It works once and expires in 24 hours.`,
    );
    return printResult(given, context, reset, reset.url);
  },
};
