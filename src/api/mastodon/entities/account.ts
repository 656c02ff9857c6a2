import DataLoader from 'dataloader';
import type { Handle } from '../../../platform/handle.ts';
import type { UserId } from '../../../events/ids.ts';
import { translatorOf } from '../../../i18n/catalogue.ts';
import { getAccountSummaries } from '../../../network/content/posts/service/account-summary.ts';
import type { AccountSummary } from '../../../network/content/posts/account-summary-queries.ts';
import { imageUrl } from '../../../network/instance/media/urls.ts';
import type { Context } from '../../../network/model/context.ts';
import { hexToNumericId } from '../../../network/model/numeric-ids.ts';
import type { UserRow } from '../../../network/model/user-row.ts';
import { packedPositionToNumericId } from '../ids.ts';
import { textToHtml } from './html.ts';
import { formatDay } from './time.ts';

export type Account = ReturnType<typeof serialize>;

/** Batched, and cached per user for the request. */
export function toAccount(user: UserRow, context: Context): Promise<Account> {
  async function read(users: readonly UserRow[]): Promise<Account[]> {
    const summaries = await getAccountSummaries(context, users);
    return users.map((each, index) => serialize(each, summaries[index]!, context));
  }
  return context.loaders.once('accounts', () => new DataLoader<UserRow, Account, UserId>(read, { cacheKeyFn: ({ id }) => id })).load(user);
}

/** A placeholder that reveals nothing about a suspended or deleted account. Nobody can register its handle. */
export async function toUnavailableAccount(id: UserId, context: Context): Promise<Account> {
  const t = translatorOf((await context.services.about.read()).language);
  const counts = { followerCount: 0, followingCount: 0, postCount: 0 };
  const user: UserRow = { id, handle: '-' as Handle, name: t('profile.unavailable'), bio: '', createdAt: 0, ...counts };
  return { ...serialize(user, { place: '0', locked: false, posted_at: null }, context), id: hexToNumericId(id) };
}

function serialize(user: UserRow, summary: AccountSummary, context: Context) {
  const root = context.clientInfo.publicUrl;
  const [avatar, avatarStill] = imageUrlsOf('avatar', user, context);
  const [header, headerStill] = imageUrlsOf('header', user, context);
  return {
    id: packedPositionToNumericId(summary.place, context),
    username: user.handle,
    acct: user.handle,
    display_name: user.name,
    note: textToHtml(user.bio, root),
    url: `${root}/@${user.handle}`,
    uri: `${root}/users/${user.handle}`,
    avatar,
    avatar_static: avatarStill,
    header,
    header_static: headerStill,
    created_at: `${formatDay(user.createdAt)}T00:00:00.000Z`,
    last_status_at: summary.posted_at === null ? null : formatDay(summary.posted_at),
    followers_count: user.followerCount,
    following_count: user.followingCount,
    statuses_count: user.postCount,
    locked: summary.locked,
    bot: false,
    group: false,
    noindex: false,
    hide_collections: false,
    discoverable: true,
    indexable: true,
    emojis: [],
    fields: [],
    roles: [],
  };
}

/** Apps treat a URL that ends in `missing.png` as no image. */
function imageUrlsOf(kind: 'avatar' | 'header', { [kind]: image }: UserRow, context: Context): [original: string, still: string] {
  const url = image ? imageUrl(context, image, 'original') : `${context.clientInfo.publicUrl}/${kind}s/original/missing.png`;
  return [url, image?.animated ? imageUrl(context, image, 'small') : url];
}
