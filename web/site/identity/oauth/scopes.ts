import { locale, t } from '../../../base/texts.ts';
import type { AppRequestQuery } from './operations.generated.ts';

export type App = AppRequestQuery['appRequest']['app'];

const topLevelScopes: Readonly<Record<string, string>> = {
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

/** Describes an app's scopes for the user. */
export function describeScopes({ scopes }: App): string[] {
  const listSubjects = (prefix: string) =>
    new Intl.ListFormat(locale).format(
      scopes.filter((scope) => scope.startsWith(prefix)).map((scope) => subjects[scope.slice(prefix.length)] ?? scope),
    );
  const [read, written] = [listSubjects('read:'), listSubjects('write:')];
  return [
    ...scopes.filter((scope) => !scope.includes(':')).map((scope) => topLevelScopes[scope] ?? scope),
    ...(read ? [t('oauth.canRead', { subjects: read })] : []),
    ...(written ? [t('oauth.canChange', { subjects: written })] : []),
  ];
}
