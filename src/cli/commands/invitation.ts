import { limits } from '../../config/limits.ts';
import { linkOf } from '../../network/identity/registration/invitations.ts';
import {
  invite,
  listIssuerHandles,
  listOpenInvitations,
  revokeInvitation,
} from '../../network/identity/registration/service/invitations.ts';
import { getRegistrationMode } from '../../network/identity/registration/service/mode.ts';
import { answer, jsonOption, moderated, systemSettings } from '../command.ts';
import type { CommandGroup, CommandModule } from '../command.ts';
import { asOperator } from '../control/as-operator.ts';
import { aNumber, aText, job, optional } from '../control/job.ts';
import { JobFailed } from '../control/protocol.ts';
import { minuteOf, onOneLine } from '../terminal/users-text.ts';
import { wholeNumber } from '../terminal/whole-number.ts';

const create: CommandModule = {
  spec: {
    ...systemSettings,
    settings: [...systemSettings.settings, 'publicUrl'],
    name: 'invitation create',
    summary: 'Print a link by which people join.',
    options: {
      uses: { placeholder: 'NUMBER', says: 'how many people (default 1)' },
      days: { placeholder: 'NUMBER', says: 'how long it lasts (default 7)' },
      note: { placeholder: 'TEXT', says: 'whom it is for' },
      ...jsonOption,
    },
  },
  async run(given, context) {
    const uses = wholeNumber(given, 'uses', 1, 1, limits.invitationUsesMax);
    const days = wholeNumber(given, 'days', 7, 1, limits.invitationDaysMax);
    const place = await moderated(given);
    const { isClosed, ...made } = await context.doJob(
      createJob,
      { uses, days, note: given.text['note'], publicUrl: place.config.publicUrl },
      place,
    );
    if (isClosed) context.terminal.say('Registration is closed: the link works after "starling registration invited".');
    return answer(given, context, made, made.url);
  },
};

export const createJob = job(
  'create-invitation',
  {
    uses: aNumber(1, 1, limits.invitationUsesMax),
    days: aNumber(7, 1, limits.invitationDaysMax),
    note: optional(aText),
    publicUrl: optional(aText),
  },
  async (node, { uses, days, note = '', publicUrl = node.publicUrl ?? node.url }, context) => {
    if (publicUrl === undefined)
      throw new JobFailed('URL_UNKNOWN', 'no gateway runs here: say with --public-url where people reach the site');
    const caller = asOperator(node, context);
    const made = await invite(caller, { uses, days, note: onOneLine(note) });
    return { code: made.code, url: linkOf(made, publicUrl), isClosed: (await getRegistrationMode(caller)) === 'CLOSED' };
  },
);

const list: CommandModule = {
  spec: { ...systemSettings, name: 'invitation list', summary: 'List the invitations that have not ended.', options: jsonOption },
  async run(given, context) {
    const found = await context.doJob(listJob, {}, await moderated(given));
    const lines = found.invitations.map(
      (each) =>
        `${each.code}  until ${minuteOf(each.expiresAt)} UTC  ${each.used} of ${each.uses} used  ${onOneLine(each.note)}${each.createdBy ? `  by ${each.createdBy}` : ''}`,
    );
    const invitations = found.invitations.map((each) => ({ ...each, expiresAt: new Date(each.expiresAt).toISOString() }));
    return answer(given, context, { invitations }, lines.join('\n') || 'There are no invitations.');
  },
};

export const listJob = job('list-invitations', {}, async (node, _, context) => {
  const caller = asOperator(node, context);
  const found = await listOpenInvitations(caller);
  const handles = await listIssuerHandles(caller, found);
  return { invitations: found.map(({ issuerId: _id, ...invitation }, at) => ({ ...invitation, createdBy: handles[at] ?? null })) };
});

const end: CommandModule = {
  spec: {
    ...systemSettings,
    name: 'invitation end',
    summary: 'End an invitation. People who used it keep their accounts.',
    positionals: [{ name: 'CODE', says: 'or the whole link' }],
  },
  run: async (given, context) =>
    answer(
      given,
      context,
      await context.doJob(endJob, { code: given.positionals[0] }, await moderated(given)),
      'The invitation has ended.',
    ),
};

export const endJob = job('end-invitation', { code: aText }, async (node, { code }, context) => {
  if (await revokeInvitation(asOperator(node, context), code)) return {};
  throw new JobFailed('INVITATION_NOT_FOUND', 'there is no such invitation: "starling invitation list" shows them');
});

export const group: CommandGroup = {
  name: 'invitation',
  summary: 'Make, list and end links by which people join.',
  actions: { create, list, end },
};
