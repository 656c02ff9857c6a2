import { locale, t } from '../../../base/texts.ts';
import type { AppRequestQuery } from './operations.generated.ts';

export type App = AppRequestQuery['appRequest']['app'];

const coarse: Readonly<Record<string, string>> = {
  read: t('oauth.scope.read'),
  write: t('oauth.scope.write'),
  follow: t('oauth.scope.follow'),
  push: t('oauth.scope.push'),
  profile: t('oauth.scope.profile'),
};

const subjects: Readonly<Record<string, string>> = {
  accounts: t('profile.title'),
  blocks: t('oauth.scope.blocks'),
  bookmarks: t('posts.bookmarks'),
  conversations: t('oauth.scope.conversations'),
  favourites: t('posts.likes'),
  filters: t('filters.mutedWords'),
  follows: t('follows.youFollow'),
  lists: t('oauth.scope.lists'),
  media: t('oauth.scope.media'),
  mutes: t('oauth.scope.mutes'),
  notifications: t('notifications.title'),
  reports: t('reports.yours'),
  search: t('search.title'),
  statuses: t('oauth.scope.statuses'),
};

/** What its scopes let an app do, in words. */
export function describeScopes({ scopes }: App): string[] {
  const below = (prefix: string) =>
    new Intl.ListFormat(locale).format(
      scopes.filter((scope) => scope.startsWith(prefix)).map((scope) => subjects[scope.slice(prefix.length)] ?? scope),
    );
  const [read, written] = [below('read:'), below('write:')];
  return [
    ...scopes.filter((scope) => !scope.includes(':')).map((scope) => coarse[scope] ?? scope),
    ...(read ? [t('oauth.canRead', { subjects: read })] : []),
    ...(written ? [t('oauth.canChange', { subjects: written })] : []),
  ];
}
