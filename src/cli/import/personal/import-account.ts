import { userIdOf } from '../../../events/ids.ts';
import type { ListId } from '../../../network/lists/events.ts';
import { findLists } from '../../../network/lists/queries.ts';
import { createFingerprints, importedPostId } from '../authors.ts';
import type { ImportContext } from '../context.ts';
import { handleOf } from '../users.ts';
import type { ArchivedAccount } from '../posts-file.ts';
import type { Tally } from './tally.ts';

/** Followed hashtags and lists. A list with the same title is filled up. */
export async function importAccount(account: ArchivedAccount, tally: Tally, context: ImportContext): Promise<void> {
  const owner = handleOf(account.owner);
  const ownerId = userIdOf(owner, context.namespace);
  // Ids of commands stay in the log for ever, so they hold no text.
  const idOf = (kind: string, name: string) => importedPostId(`${kind} of ${ownerId}`, createFingerprints()(name)) as string;
  for (const tag of account.tags) await tally.send('followed hashtag', ownerId, idOf('tag', tag), { type: 'FollowTag', tag });
  if (account.lists.size === 0) return;
  const database = await context.readModels?.();
  const here = database ? await findLists(database, ownerId) : [];
  for (const [at, [title, members]] of [...account.lists].entries()) {
    const known = here.find((list) => list.title === title);
    const listId = known?.id ?? (idOf('list', title) as ListId);
    if (!known) await tally.send('list', ownerId, listId, { type: 'CreateList', listId, title });
    for (const member of members) {
      const memberId = member === account.formerName ? ownerId : userIdOf(member, context.namespace);
      await tally.send('list member', ownerId, idOf(listId, member), { type: 'AddToList', listId, memberId });
    }
    context.report({ phase: 'lists', done: at + 1, total: account.lists.size, unit: 'rows' });
  }
}
