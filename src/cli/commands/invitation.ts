import { limits } from '../../config/limits.ts';
import { printResult, jsonOption, adminOperationTarget, systemSettings, type CommandGroup, type CommandModule } from '../command.ts';
import { formatMinute } from '../../text/minute.ts';
import { sanitizeLine } from '../../text/control-characters.ts';
import { wholeNumber } from '../terminal/whole-number.ts';
import { createInvitationOperation, listInvitationsOperation, revokeInvitationOperation } from '../../operations/admin/registration.ts';

const create: CommandModule = {
  spec: {
    ...systemSettings,
    settings: [...systemSettings.settings, 'publicUrl'],
    name: 'invitation create',
    summary: 'Create an invitation and print its link.',
    options: {
      uses: { placeholder: 'NUMBER', description: 'how many people can sign up with the link (default 1)' },
      days: { placeholder: 'NUMBER', description: 'days until the link expires (default 7)' },
      note: { placeholder: 'TEXT', description: 'a note for your own reference, such as who the link is for' },
      ...jsonOption,
    },
  },
  async run(args, context) {
    const uses = wholeNumber(args, 'uses', 1, 1, limits.invitationUsesMax);
    const days = wholeNumber(args, 'days', 7, 1, limits.invitationDaysMax);
    const target = await adminOperationTarget(args);
    const { isClosed, ...invitation } = await context.doOperation(
      createInvitationOperation,
      { uses, days, note: args.text['note'], publicUrl: target.config.publicUrl },
      target,
    );
    if (isClosed)
      context.terminal.notice('Registration is closed, so the link will not work until you run "starling registration invited".');
    return printResult(args, context, invitation, invitation.url);
  },
};

const list: CommandModule = {
  spec: { ...systemSettings, name: 'invitation list', summary: 'List the active invitations.', options: jsonOption },
  async run(args, context) {
    const found = await context.doOperation(listInvitationsOperation, {}, await adminOperationTarget(args));
    const lines = found.invitations.map(
      (each) =>
        `${each.code}  until ${formatMinute(each.expiresAt)} UTC  ${each.used} of ${each.uses} used  ${sanitizeLine(each.note)}${each.createdBy ? `  by ${each.createdBy}` : ''}`,
    );
    const invitations = found.invitations.map((each) => ({ ...each, expiresAt: new Date(each.expiresAt).toISOString() }));
    return printResult(args, context, { invitations }, lines.join('\n') || 'There are no invitations.');
  },
};

const end: CommandModule = {
  spec: {
    ...systemSettings,
    name: 'invitation end',
    summary: 'Revoke an invitation. People who have already used it keep their accounts.',
    positionals: [{ name: 'CODE', description: 'the invitation code, or the whole link' }],
  },
  run: async (args, context) =>
    printResult(
      args,
      context,
      await context.doOperation(revokeInvitationOperation, { code: args.positionals[0] }, await adminOperationTarget(args)),
      'Revoked the invitation.',
    ),
};

export const group: CommandGroup = {
  name: 'invitation',
  summary: 'Create, list and revoke invitation links.',
  actions: { create, list, end },
};
