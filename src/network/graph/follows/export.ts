import { toLines } from '../../model/export/batches.ts';
import type { ExportedFile, ExportSource } from '../../model/export/exporter.ts';
import { renderPages } from '../../model/export/pages.ts';
import { addressLine, relatedUsers, userLink } from '../relationships/export-users.ts';

export async function* files(source: ExportSource): AsyncGenerator<ExportedFile> {
  const { t, user } = source;
  const following = () => relatedUsers(source, 'follows', 'follower', 'followee');
  const followers = () => relatedUsers(source, 'follows', 'followee', 'follower');
  yield* renderPages(source, 'following', t('follows.youFollow'), following(), userLink(source));
  yield* renderPages(source, 'followers', t('follows.yourFollowers'), followers(), userLink(source));
  yield {
    name: 'following_accounts.csv',
    content: toLines(following(), addressLine(source, ',true,false,'), 'Account address,Show boosts,Notify on new posts,Languages'),
  };
  // An import uses this file to confirm that a private account had approved a follower.
  yield { name: 'followers.csv', content: toLines(followers(), addressLine(source), 'Account address') };
  // For `starling import --follows`.
  yield { name: 'follows.csv', content: toLines(following(), ({ handle }) => `${user.handle},${handle}`, 'follower,followee') };
}
