import { printResult, jsonOption, adminOperationTarget, systemSettings, type CommandGroup, type CommandModule } from '../command.ts';
import { deletePostOperation } from '../../operations/admin/moderation.ts';

const remove: CommandModule = {
  spec: {
    ...systemSettings,
    name: 'post delete',
    summary: "Delete any user's post. Replies to it are not deleted.",
    positionals: [{ name: 'ID', description: 'the URL of the post, or its id as shown by "starling report list" and the API' }],
    options: jsonOption,
    notes: [
      'The text remains in the event log until the next erasure. To erase it now, use "starling erase --grace 0". That spares what an open report or a possible appeal needs.',
    ],
  },
  async run(args, context) {
    const post = await context.doOperation(deletePostOperation, { id: args.positionals[0] }, await adminOperationTarget(args));
    return printResult(args, context, post, `Deleted the post by ${post.author}.`);
  },
};

export const group: CommandGroup = {
  name: 'post',
  summary: "Delete any user's post.",
  actions: { delete: remove },
};
