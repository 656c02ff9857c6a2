import { allowOutboundOperation } from '../../operations/admin/outbound.ts';
import { countNatsServers } from '../../operations/cluster/nats-servers.ts';
import { findTarget, removeMoveMarker } from '../../operations/move/marker.ts';
import { counted } from '../../text/counted.ts';
import { existingSystem, jsonOption, printResult, systemSettings, type CommandGroup, type CommandModule } from '../command.ts';

const summary = 'Let a recovered system send email, Web Push notifications and webhooks, or let the source of a move start again.';

const allow: CommandModule = {
  spec: {
    ...systemSettings,
    name: 'outbound allow',
    summary,
    options: jsonOption,
    notes: [
      'A system from "starling recover" sends nothing until you run this command, and the source of "starling move" does not start. Stop the other copy of the site first. The command needs no restart, and cannot be undone.',
      'Emails and Web Push notifications from before this command are discarded. The webhook receives all events since the recovery, unless you first run "starling webhook seek now".',
      'Federation resumes too, and other servers receive what has been posted on the copy.',
    ],
  },
  async run(args, context) {
    const target = await existingSystem(args, { logLevel: 'warn' });
    // The servers of "starling cluster" do not start while the marker exists, so no node could remove it.
    const location = { directory: target.config.dataDirectory };
    if (countNatsServers(location.directory) && (await findTarget(location))) {
      await removeMoveMarker(location);
      return printResult(args, context, { wasBlocked: true, discardedEmails: 0 }, 'The cluster can now be started again.');
    }
    const result = await context.doOperation(allowOutboundOperation, {}, target);
    const sentence = result.wasBlocked
      ? `Email, Web Push and webhooks are now allowed. Discarded ${counted(result.discardedEmails, 'waiting email')} and all waiting Web Push notifications.`
      : 'Email, Web Push and webhooks are already allowed.';
    return printResult(args, context, result, sentence);
  },
};

export const group: CommandGroup = { name: 'outbound', summary, actions: { allow } };
