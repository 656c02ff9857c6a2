import { locale, t } from '../../../base/texts.ts';
import type { AppRequestQuery } from './operations.generated.ts';

export type App = AppRequestQuery['appRequest']['app'];

const coarse: Readonly<Record<string, string>> = {
  read: t('Read all that you can see, also your messages'),
  write: t('Post, change and delete in your name'),
  follow: t('Follow, mute and block people'),
  push: t('Receive your notifications and messages by push'),
  profile: t('See your profile'),
};

const subjects: Readonly<Record<string, string>> = {
  accounts: t('Profile'),
  blocks: t('Blocked people::scope'),
  bookmarks: t('Bookmarks'),
  conversations: t('Your conversations::scope'),
  favourites: t('Likes'),
  filters: t('Muted words'),
  follows: t('Whom you follow::scope'),
  lists: t('Your lists::scope'),
  media: t('Your pictures::scope'),
  mutes: t('Muted people::scope'),
  notifications: t('Notifications'),
  reports: t('Your reports::scope'),
  search: t('Search'),
  statuses: t('Posts and messages::scope'),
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
    ...(read ? [t('Read: {subjects}', { subjects: read })] : []),
    ...(written ? [t('Change: {subjects}', { subjects: written })] : []),
  ];
}
