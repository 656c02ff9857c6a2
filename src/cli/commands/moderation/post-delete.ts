import type { PostId } from '../../../network/posts/ids.ts';
import type { CommandContext } from '../../command.ts';
import type { Arguments, CommandSpec } from '../../terminal/arguments.ts';
import { jsonDocument } from '../../terminal/users-text.ts';
import { askNode, common, jsonOption } from './ask-node.ts';

export const spec: CommandSpec = {
  ...common,
  name: 'post delete',
  summary: 'Delete a post of anybody. Its answers stay.',
  positionals: [{ name: 'ID', says: 'of the post, as "starling report list" and the API show it' }],
  options: jsonOption,
  notes: ['The text stays in the event log, and in backups.'],
};

export async function run(given: Arguments, context: CommandContext): Promise<number> {
  const request = { job: 'delete-post', arguments: { id: given.positionals[0] } } as const;
  const post = await askNode<{ id: PostId; author: string }>(given, request, context);
  context.terminal.print(given.switches.has('json') ? jsonDocument(post) : `The post of ${post.author} is deleted.`);
  return 0;
}
