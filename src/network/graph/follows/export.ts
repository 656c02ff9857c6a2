import { toLines } from '../../model/export/batches.ts';
import type { ExportedFile, ExportSource } from '../../model/export/exporter.ts';
import { renderPages } from '../../model/export/pages.ts';
import { addressLine, relatedUsers, userLink } from '../relationships/export-users.ts';
import type { FollowOptions } from '../follow-options/events.ts';
import { followOptionColumns } from '../follow-options/queries.ts';

export async function* files(source: ExportSource): AsyncGenerator<ExportedFile> {
  const { t, user } = source;
  const following = () => relatedUsers(source, 'follows', 'follower', 'followee');
  const followers = () => relatedUsers(source, 'follows', 'followee', 'follower');
  yield* renderPages(source, 'following', t('follows.youFollow'), following(), userLink(source));
  yield* renderPages(source, 'followers', t('follows.yourFollowers'), followers(), userLink(source));
  const withOptions = relatedUsers<FollowOptions>(source, 'follows', 'follower', 'followee', followOptionColumns('$1', 'users.id'));
  const addressOf = addressLine(source);
  yield {
    name: 'following_accounts.csv',
    content: toLines(
      withOptions,
      (row) => `${addressOf(row)},${!row.hideReposts},${row.notify},`,
      'Account address,Show boosts,Notify on new posts,Languages',
    ),
  };
  // An import uses this file to confirm that a private account had approved a follower.
  yield { name: 'followers.csv', content: toLines(followers(), addressOf, 'Account address') };
  // For `starling import --follows`.
  yield { name: 'follows.csv', content: toLines(following(), ({ handle }) => `${user.handle},${handle}`, 'follower,followee') };
}
