import { parsePostId } from '../../network/model/post-id.ts';
import { findAuthor } from '../../network/moderation/administration/queries.ts';
import { answer, jsonOption, moderated, systemSettings } from '../command.ts';
import type { CommandGroup, CommandModule } from '../command.ts';
import { sendAsOperator, waitUntilReadable } from '../control/as-operator.ts';
import { aText, job, readSideOf } from '../control/job.ts';
import { JobFailed } from '../control/protocol.ts';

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

export const deletePostJob = job('delete-post', { id: aText }, async (node, { id: typed }, context) => {
  const id = parsePostId(typed.trim().toLowerCase());
  await waitUntilReadable(node, context);
  const author = id && (await findAuthor(readSideOf(node).database, id));
  if (id === undefined || author === undefined)
    throw new JobFailed('POST_NOT_FOUND', `there is no post ${JSON.stringify(typed)}: is it deleted already?`);
  await sendAsOperator(node, author.id, { type: 'DeletePost', postId: id, authorId: author.id, byOperator: true }, context);
  return { id, author: author.handle };
});

export const group: CommandGroup = {
  name: 'post',
  summary: 'Delete posts of anybody.',
  actions: { delete: remove },
};
