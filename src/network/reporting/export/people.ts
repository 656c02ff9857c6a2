import { isInactive } from '../../visibility/accounts-sql.ts';
import { live } from '../../model/live-schema.ts';
import { html } from '../../../platform/html.ts';
import { pagesOf } from '../../model/export/pages.ts';
import { batchesOf, linesOf } from '../../model/export/part.ts';
import type { ExportedFile, Source } from '../../model/export/part.ts';

interface Person {
  readonly handle: string;
  readonly name: string;
}

/** The tables hold handles alone, so nothing in them needs quotes, or could be a formula. */
export async function* people(source: Source): AsyncGenerator<ExportedFile> {
  const { t, publicUrl, user } = source;
  const list = (table: string, own: string, other: string) => () =>
    batchesOf<Person>(
      source,
      `select tie.place, users.handle, users.name from ${live}.${table} tie join ${live}.users on users.id = tie.${other}
        where tie.${own} = $1 and not ${isInactive('users.id')}`,
    );
  const following = list('follows', 'follower', 'followee');
  const followers = list('follows', 'followee', 'follower');
  const blocked = list('blocks', 'blocker', 'blocked');
  const muted = list('mutes', 'muter', 'muted');

  const show = ({ handle, name }: Person) => html`<bdi>${name}</bdi> <a href="${publicUrl}/@${handle}"><bdi>@${handle}</bdi></a>`;
  yield* pagesOf(source, 'following', t('People you follow'), following(), show);
  yield* pagesOf(source, 'followers', t('People who follow you'), followers(), show);
  yield* pagesOf(source, 'blocked', t('Blocked'), blocked(), show);
  yield* pagesOf(source, 'muted', t('Muted'), muted(), show);

  // Names and columns as Mastodon's import knows them.
  const { host } = new URL(publicUrl);
  const line = (rest: string) => (person: Person) => `${person.handle}@${host}${rest}`;
  yield {
    name: 'following_accounts.csv',
    content: linesOf(following(), line(',true,false,'), 'Account address,Show boosts,Notify on new posts,Languages'),
  };
  // An import uses it to confirm that a private account had approved a follower.
  yield { name: 'followers.csv', content: linesOf(followers(), line(''), 'Account address') };
  yield { name: 'blocked_accounts.csv', content: linesOf(blocked(), line('')) };
  yield { name: 'muted_accounts.csv', content: linesOf(muted(), line(',true'), 'Account address,Hide notifications') };
  // For `starling import --follows`.
  yield { name: 'follows.csv', content: linesOf(following(), ({ handle }) => `${user.handle},${handle}`, 'follower,followee') };
}
