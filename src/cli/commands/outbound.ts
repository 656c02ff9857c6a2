import { allowOutboundOperation, type Allowed } from '../../operations/admin/outbound.ts';
import { countNatsServers } from '../../operations/cluster/nats-servers.ts';
import { findTarget, removeMoveMarker } from '../../operations/move/marker.ts';
import { requireNothingMissed } from '../../operations/recover/original.ts';
import { createLogger } from '../../platform/logger.ts';
import { systemRandom } from '../../platform/random.ts';
import { counted } from '../../text/counted.ts';
import {
  existingSystem,
  jsonOption,
  printResult,
  systemSettings,
  type CommandContext,
  type CommandGroup,
  type CommandModule,
  type OperationTarget,
} from '../command.ts';

const summary = 'Let a recovered system send email, Web Push notifications and webhooks, or let the source of a move start again.';

const allow: CommandModule = {
  spec: {
    ...systemSettings,
    name: 'outbound allow',
    summary,
    options: {
      force: { description: 'accept that a recovered system may lack later deletions and restrictions of its original' },
      ...jsonOption,
    },
    notes: [
      'A system from "starling recover" sends nothing until you run this command, and the source of "starling move" does not start. Stop the other copy of the site first. The command needs no restart, and cannot be undone.',
      'For a recovered system, the command fails if the original is running, or has deletions or restrictions that the recovery did not see. If the original is a cluster, set its NATS_URL.',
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
    const result = await allowOutbound(args.switches.has('force'), target, context);
    const sentence = result.wasBlocked
      ? `Email, Web Push, webhooks, federation and the continuous backup are now allowed. Discarded ${counted(result.discardedEmails, 'waiting email')} and all waiting Web Push notifications.`
      : 'Email, Web Push and webhooks are already allowed.';
    return printResult(args, context, result, sentence);
  },
};

async function allowOutbound(force: boolean, target: OperationTarget, context: CommandContext): Promise<Allowed> {
  const result = await context.doOperation(allowOutboundOperation, force ? { force } : {}, target);
  if (!('unchecked' in result)) return result;
  const { config } = target;
  const ports = { clock: context.clock, random: systemRandom, logger: createLogger(config.logLevel) };
  await requireNothingMissed(result.unchecked, { config, ports, operation: { signal: context.interrupts.signal, report() {} } });
  return allowOutbound(true, target, context);
}

export const group: CommandGroup = { name: 'outbound', summary, actions: { allow } };
