import { limits } from '../../config/limits.ts';
import { answer, jsonOption, moderated, systemSettings } from '../command.ts';
import type { CommandGroup, CommandModule } from '../command.ts';
import { minuteOf } from '../../text/minute.ts';
import { onOneLine } from '../../text/control-characters.ts';
import { wholeNumber } from '../terminal/whole-number.ts';
import { createInvitationJob, listInvitationsJob, endInvitationJob } from '../../operations/admin/registration.ts';

const create: CommandModule = {
  spec: {
    ...systemSettings,
    settings: [...systemSettings.settings, 'publicUrl'],
    name: 'invitation create',
    summary: 'Print a link by which people join.',
    options: {
      uses: { placeholder: 'NUMBER', description: 'how many people (default 1)' },
      days: { placeholder: 'NUMBER', description: 'how long it lasts (default 7)' },
      note: { placeholder: 'TEXT', description: 'whom it is for' },
      ...jsonOption,
    },
  },
  async run(given, context) {
    const uses = wholeNumber(given, 'uses', 1, 1, limits.invitationUsesMax);
    const days = wholeNumber(given, 'days', 7, 1, limits.invitationDaysMax);
    const place = await moderated(given);
    const { isClosed, ...made } = await context.doJob(
      createInvitationJob,
      { uses, days, note: given.text['note'], publicUrl: place.config.publicUrl },
      place,
    );
    if (isClosed) context.terminal.say('Registration is closed: the link works after "starling registration invited".');
    return answer(given, context, made, made.url);
  },
};

const list: CommandModule = {
  spec: { ...systemSettings, name: 'invitation list', summary: 'List the invitations that have not ended.', options: jsonOption },
  async run(given, context) {
    const found = await context.doJob(listInvitationsJob, {}, await moderated(given));
    const lines = found.invitations.map(
      (each) =>
        `${each.code}  until ${minuteOf(each.expiresAt)} UTC  ${each.used} of ${each.uses} used  ${onOneLine(each.note)}${each.createdBy ? `  by ${each.createdBy}` : ''}`,
    );
    const invitations = found.invitations.map((each) => ({ ...each, expiresAt: new Date(each.expiresAt).toISOString() }));
    return answer(given, context, { invitations }, lines.join('\n') || 'There are no invitations.');
  },
};

const end: CommandModule = {
  spec: {
    ...systemSettings,
    name: 'invitation end',
    summary: 'End an invitation. People who used it keep their accounts.',
    positionals: [{ name: 'CODE', description: 'or the whole link' }],
  },
  run: async (given, context) =>
    answer(
      given,
      context,
      await context.doJob(endInvitationJob, { code: given.positionals[0] }, await moderated(given)),
      'The invitation has ended.',
    ),
};

export const group: CommandGroup = {
  name: 'invitation',
  summary: 'Make, list and end links by which people join.',
  actions: { create, list, end },
};
