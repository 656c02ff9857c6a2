import { deleteAnyPost } from '../../network/moderation/administration/service/posts.ts';
import { answer, jsonOption, moderated, systemSettings } from '../command.ts';
import type { CommandGroup, CommandModule } from '../command.ts';
import { asOperator, jobFailureOf } from '../control/as-operator.ts';
import { aText, job } from '../control/job.ts';

const remove: CommandModule = {
  spec: {
    ...systemSettings,
    name: 'post delete',
    summary: 'Delete a post of anybody. Its answers stay.',
    positionals: [{ name: 'ID', says: 'of the post, as "starling report list" and the API show it' }],
    options: jsonOption,
    notes: ['The text stays in the event log, and in backups.'],
  },
  async run(given, context) {
    const post = await context.doJob(deletePostJob, { id: given.positionals[0] }, await moderated(given));
    return answer(given, context, post, `The post of ${post.author} is deleted.`);
  },
};

export const deletePostJob = job('delete-post', { id: aText }, async (node, { id }, context) => {
  const result = await deleteAnyPost(asOperator(node, context), id.trim().toLowerCase());
  if (result.ok) return { id: result.postId, author: result.author };
  throw jobFailureOf(result, { 'post-not-found': `there is no post ${JSON.stringify(id)}: is it deleted already?` });
});

export const group: CommandGroup = {
  name: 'post',
  summary: 'Delete posts of anybody.',
  actions: { delete: remove },
};
