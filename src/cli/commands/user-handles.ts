import { forgetHandleOperation, renameOperation } from '../../operations/admin/handles.ts';
import { adminOperationTarget, jsonOption, printResult, systemSettings, type CommandModule } from '../command.ts';

export const rename: CommandModule = {
  spec: {
    ...systemSettings,
    name: 'user rename',
    summary: "Change a user's handle. The former one stays reserved, and still leads to the account.",
    positionals: [
      { name: 'HANDLE', description: 'the account to rename' },
      { name: 'NEW', description: 'its new handle' },
    ],
    options: {
      'take-over': { description: 'take the handle even if another account has or had it; one that still has it gets a generated handle' },
      ...jsonOption,
    },
  },
  async run(args, context) {
    const [handle, newHandle] = args.positionals;
    const request = { handle, newHandle, takeOver: args.switches.has('take-over') };
    const user = await context.doOperation(renameOperation, request, await adminOperationTarget(args));
    const summary = user.former === null ? `${user.handle} already has this handle.` : `${user.former} is now ${user.handle}.`;
    const other = user.displaced?.handle;
    const notice = other
      ? `\nThe account that had this handle is now ${other}. To choose another, run: starling user rename ${other} NEW`
      : '';
    return printResult(args, context, user, summary + notice);
  },
};

export const forgetHandle: CommandModule = {
  spec: {
    ...systemSettings,
    name: 'user forget',
    summary: 'Cut the link between an account and a former handle, which stays unavailable to others.',
    positionals: [
      { name: 'HANDLE', description: 'the account' },
      { name: 'FORMER', description: 'the former handle to forget' },
    ],
    options: jsonOption,
    notes: ['Moderators see the former handle until the next erasure. See docs/running/erasure.md for what an erasure cannot remove.'],
  },
  async run(args, context) {
    const [handle, former] = args.positionals;
    const user = await context.doOperation(forgetHandleOperation, { handle, former }, await adminOperationTarget(args));
    return printResult(args, context, user, `"${user.forgotten}" no longer leads to ${user.handle}.`);
  },
};
