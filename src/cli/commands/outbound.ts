import { allowOutboundOperation } from '../../operations/admin/outbound.ts';
import { counted } from '../../text/counted.ts';
import { existingSystem, jsonOption, printResult, systemSettings, type CommandGroup, type CommandModule } from '../command.ts';

const summary = 'Let a recovered system, or the source of a move, send email, Web Push notifications and webhooks.';

const allow: CommandModule = {
  spec: {
    ...systemSettings,
    name: 'outbound allow',
    summary,
    options: jsonOption,
    notes: [
      'A system from "starling recover" sends nothing until you run this command, and neither does the source of "starling move". Stop the other copy of the site first. The command needs no restart, and cannot be undone.',
      'Emails and Web Push notifications from before this command are discarded. The webhook receives all events since the recovery, unless you first run "starling webhook seek now".',
      'Federation resumes too, and other servers receive what has been posted on the copy.',
    ],
  },
  async run(args, context) {
    const result = await context.doOperation(allowOutboundOperation, {}, await existingSystem(args, { logLevel: 'warn' }));
    const sentence = result.wasBlocked
      ? `Email, Web Push and webhooks are now allowed. Discarded ${counted(result.discardedEmails, 'waiting email')} and all waiting Web Push notifications.`
      : 'Email, Web Push and webhooks are already allowed.';
    return printResult(args, context, result, sentence);
  },
};

export const group: CommandGroup = { name: 'outbound', summary, actions: { allow } };
