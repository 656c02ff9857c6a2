import { UsageError } from '../../config/usage-error.ts';
import { membersOnlyOperation } from '../../operations/admin/members-only.ts';
import { existingSystem, jsonOption, printResult, systemSettings, type CommandContext } from '../command.ts';
import type { Arguments, CommandSpec } from '../terminal/arguments.ts';

export const spec: CommandSpec = {
  ...systemSettings,
  name: 'members-only',
  summary: 'Set whether only logged-in members can read the site. The setting applies to all gateways, without a restart.',
  positionals: [{ name: 'STATE', description: 'on (only members), off (anyone) or status (print the current setting)' }],
  options: jsonOption,
  notes: ['Turning it off shows all profiles and public posts to everyone, including those that were written while it was on.'],
};

export async function run(args: Arguments, context: CommandContext): Promise<number> {
  const [state = ''] = args.positionals;
  if (!['on', 'off', 'status'].includes(state)) throw new UsageError(`unknown state "${state}": use on, off or status`);
  const request = state === 'status' ? {} : { enabled: state === 'on' };
  const result = await context.doOperation(membersOnlyOperation, request, await existingSystem(args, { logLevel: 'warn' }));
  const warning =
    result.registration === 'OPEN'
      ? '\nRegistration is open, so anyone can become a member. To change that, run "starling registration invited".'
      : '';
  const paused = result.federationPaused ? '\nFederation is paused. Other servers keep the posts that they already have.' : '';
  const open = result.undecided
    ? 'Nobody has chosen yet. Until you run this command with on or off, only members and clients on this machine can read the site.'
    : 'Anyone can read the site.';
  return printResult(args, context, result, result.membersOnly ? `Only members can read the site.${warning}${paused}` : open);
}
