import { isStorable } from '../../actors/decider.ts';
import type { UserId } from '../../events/ids.ts';
import { parseMutedWord } from '../../network/graph/filters/parse-word.ts';
import type { ListId } from '../../network/feeds/lists/events.ts';
import { findLists } from '../../network/feeds/lists/queries.ts';
import { live } from '../../network/model/sql/live-schema.ts';
import type { PostId } from '../../network/model/values/post-id.ts';
import { canHide } from '../../network/content/threads/rules.ts';
import { plainArray } from '../../projections/postgres/database.ts';
import { createFingerprinter, importedPostId } from '../authors.ts';
import type { NamedContext } from '../people/names.ts';
import type { ImportedPosts } from '../linked-posts.ts';
import type { ArchivedAccount } from './archived-account.ts';
import { remainingMuteTiming } from './import-relations.ts';
import type { ItemImporter } from './item-importer.ts';

/** Imports followed hashtags, muted words, filters, pins, hidden replies and lists. Members are added to an existing list with the same title. */
export async function importAccount(
  account: ArchivedAccount,
  imported: ImportedPosts,
  importer: ItemImporter,
  context: NamedContext,
): Promise<void> {
  const ownerId = context.names.idOf(account.owner);
  // Command ids stay in the log forever, so they must not contain user text.
  const idOf = (kind: string, name: string) => importedPostId(`${kind} of ${ownerId}`, createFingerprinter()(name)) as string;
  for (const tag of account.tags) await importer.send('followed hashtag', ownerId, idOf('tag', tag), { type: 'FollowTag', tag }, tag);
  for (const { word: rawWord, until } of account.mutedWords) {
    const [parsed, timed] = [parseMutedWord(rawWord), remainingMuteTiming(until, context)];
    if (typeof parsed === 'string' || !isStorable(rawWord)) importer.skipItem('muted words that are not valid here', rawWord);
    else if (timed) await importer.send('muted word', ownerId, idOf('word', rawWord), { type: 'MuteWord', ...parsed, ...timed }, rawWord);
  }
  for (const filter of account.filters)
    await importer.send(
      'filter',
      ownerId,
      filter.id,
      { type: 'CreateFilter', filter, replacedWords: [], inputHash: filter.id },
      filter.title,
    );
  for (const id of account.pins) {
    const postId = imported.get(id)?.postId;
    if (postId) await importer.send('pin', ownerId, postId, { type: 'PinPost', postId }, id);
    else importer.skipItem('pins of posts that were not imported', id);
  }
  await hideReplies(
    ownerId,
    account.hiddenReplies.flatMap((id) => imported.get(id)?.postId ?? []),
    importer,
    context,
  );
  if (account.lists.size === 0) return;
  const database = await context.readModels?.();
  const existingLists = database ? await findLists(database, ownerId) : [];
  for (const [at, [title, members]] of [...account.lists].entries()) {
    const known = existingLists.find((list) => list.title === title);
    const listId = known?.id ?? (idOf('list', title) as ListId);
    const replyPolicy = account.listReplyPolicies.get(title);
    if (!known)
      await importer.send('list', ownerId, listId, { type: 'CreateList', listId, title, ...(replyPolicy && { replyPolicy }) }, title);
    await context.names.load(members);
    for (const member of members) {
      const memberId = member === account.formerName ? ownerId : context.names.idOf(member);
      await importer.send(
        'list member',
        ownerId,
        idOf(listId, context.names.keyOf(member)),
        { type: 'AddToList', listId, memberId },
        `${title}: ${member}`,
      );
    }
    context.report({ phase: 'lists', done: at + 1, total: account.lists.size, unit: 'rows' });
  }
}

/**
 * The usual permission check applies, because an export can name any post. Replies that the owner already hid or unhid here are skipped.
 */
async function hideReplies(ownerId: UserId, replies: readonly PostId[], importer: ItemImporter, context: NamedContext): Promise<void> {
  if (replies.length === 0) return;
  const database = await context.readModels?.();
  const allowed = await database?.query<{ id: PostId }>({
    text: `select id from ${live}.posts where id = any($2::uuid[]) and ${canHide('$1::uuid')}
      and not exists (select from ${live}.hidden_answers where post_id = posts.id and user_id = $1)`,
    values: [ownerId, plainArray(replies)],
  });
  for (const { id } of allowed ?? []) await importer.send('hidden post', ownerId, id, { type: 'HideAnswer', postId: id });
}
