import { printResult, jsonOption, adminOperationTarget, systemSettings, type CommandModule } from '../command.ts';
import { resetLinkOperation } from '../../operations/admin/login.ts';

export const link: CommandModule = {
  spec: {
    ...systemSettings,
    settings: [...systemSettings.settings, 'publicUrl'],
    name: 'user link',
    summary: 'Print a password reset link for a user.',
    positionals: [{ name: 'HANDLE', description: 'the user who needs a new password' }],
    options: jsonOption,
  },
  async run(args, context) {
    const target = await adminOperationTarget(args);
    const reset = await context.doOperation(
      resetLinkOperation,
      { handle: args.positionals[0], publicUrl: target.config.publicUrl },
      target,
    );
    context.terminal.notice(
      `Send this link only to ${reset.handle}: it gives access to the account. It works once and expires in 24 hours.`,
    );
    return printResult(args, context, reset, reset.url);
  },
};
