import { answer, jsonOption, moderated, systemSettings } from '../command.ts';
import type { CommandGroup, CommandModule } from '../command.ts';
import { deletePostJob } from '../../operations/admin/moderation.ts';

const remove: CommandModule = {
  spec: {
    ...systemSettings,
    name: 'post delete',
    summary: 'Delete a post of anybody. Its answers stay.',
    positionals: [{ name: 'ID', description: 'of the post, as "starling report list" and the API show it' }],
    options: jsonOption,
    notes: ['The text stays in the event log, and in backups.'],
  },
  async run(given, context) {
    const post = await context.doJob(deletePostJob, { id: given.positionals[0] }, await moderated(given));
    return answer(given, context, post, `The post of ${post.author} is deleted.`);
  },
};

export const group: CommandGroup = {
  name: 'post',
  summary: 'Delete posts of anybody.',
  actions: { delete: remove },
};
