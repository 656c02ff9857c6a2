import { LRUCache } from 'lru-cache';
import type { Handle } from '../../../platform/handle.ts';
import type { UserId } from '../../../events/ids.ts';
import { translatorOf } from '../../../i18n/catalogue.ts';
import { getAccountSummary } from '../../../network/content/posts/service/account-summary.ts';
import type { AccountSummary } from '../../../network/model/rows/summaries.ts';
import { imageUrl, imageUrlVersion } from '../../../network/instance/media/urls.ts';
import type { Context } from '../../../network/model/context.ts';
import { visibleRoleOf } from '../../../network/feeds/directory/service/staff.ts';
import type { Role } from '../../../network/identity/roles/roles.ts';
import { hexToNumericId } from '../../../network/model/values/numeric-ids.ts';
import { packedPositionToNumericId } from '../ids.ts';
import { toRoleBadges } from './role.ts';
import { formatDay } from './time.ts';
import { when, type MaybePromise } from '../../../platform/maybe-promise.ts';
import { lineToHtml, textToHtml, noMentions } from '../../../network/model/html/text-html.ts';
import { joinedAt, keyOf, type UserRow } from '../../../network/model/rows/user-row.ts';
import { addressOfHandle } from '../../../text/addresses.ts';
import { shownUserCounts } from '../../../network/federation/stores/remote-content/counts.ts';
import { seedOf } from '../../../media/plumage.ts';
import { toEmojis } from './emoji.ts';
import { scaledCacheSize } from '../../../platform/machine-memory.ts';
import { actorUri } from '../../../network/federation/protocol/local-uris.ts';
import { permanentProfileUrl } from '../../../network/federation/server/address-names.ts';
import { isSiteFederating } from '../../../network/instance/members-only/federating.ts';

export type Account = ReturnType<typeof serialize>;

interface CachedAccount {
  readonly user: UserRow;
  readonly summary: AccountSummary;
  readonly root: string;
  readonly role: Role | null;
  readonly urlVersion: number;
  readonly isFederating: boolean;
  readonly account: Account;
}

const unavailableHandle = '-' as Handle;

const bytesMax = 16 * 1024 ** 2;

/** An estimate for an account and the rows that it was built from, without the bio, the fields and the seven copies of the site's URL. */
const bytesPerAccount = 1_500;

/** An entry is reused only for the same row objects. The hydration cache replaces those when they change, so it cannot be stale. */
const cache = new LRUCache<UserId, CachedAccount>({
  maxSize: scaledCacheSize(bytesMax),
  sizeCalculation: ({ user, root, account }) =>
    bytesPerAccount +
    7 * root.length +
    (user.remote ? 2 * JSON.stringify([user.remote, account.emojis]).length : 0) +
    2 * (user.bio.length + account.note.length) +
    account.fields.reduce((sum, { name, value }) => sum + 2 * name.length + 4 * value.length, 0),
});

/** Requests share the result, so do not modify it. */
export async function toAccount(user: UserRow, context: Context): Promise<Account & { readonly moved?: Account }> {
  const target = user.movedTo && (await context.loaders.users.load(user.movedTo));
  if (!target) return toCountedAccount(user, context);
  return { ...(await toCountedAccount(user, context)), moved: await toCountedAccount(target, context) };
}

/** The counts that another server states change without an event, so they are not cached. */
function toCountedAccount(user: UserRow, context: Context): MaybePromise<Account> {
  if (!user.remote) return toCachedAccount(user, context);
  return Promise.all([toCachedAccount(user, context), shownUserCounts(context, user)]).then(([account, counts]) => ({
    ...account,
    followers_count: counts.followerCount,
    following_count: counts.followingCount,
    statuses_count: counts.postCount,
  }));
}

function toCachedAccount(user: UserRow, context: Context): MaybePromise<Account> {
  return when(getAccountSummary(context, user.id), (summary) => {
    const root = context.clientInfo.publicUrl;
    const urlVersion = imageUrlVersion(context.services);
    const isFederating = isSiteFederating(context.services);
    // Operators can change while the rows stay the same.
    const role = visibleRoleOf(context, user.id, summary);
    const cached = cache.get(user.id);
    if (
      cached?.user === user &&
      cached.summary === summary &&
      cached.root === root &&
      cached.role === role &&
      cached.isFederating === isFederating &&
      cached.urlVersion === urlVersion
    )
      return cached.account;
    const account = serialize(user, summary, role, context);
    if (context.loaders.cache) cache.set(user.id, { user, summary, root, urlVersion, isFederating, role, account });
    return account;
  });
}

/** A placeholder that reveals nothing about a suspended or deleted account. Nobody can register its handle. */
export async function toUnavailableAccount(id: UserId, context: Context): Promise<Account> {
  const t = translatorOf((await context.services.about.read()).language);
  const counts = { followerCount: 0, followingCount: 0, postCount: 0 };
  const user: UserRow = { id, handle: unavailableHandle, name: t('profile.unavailable'), bio: '', createdAt: 0, ...counts };
  return {
    ...serialize(
      user,
      { place: '0', locked: false, moderator: false, discoverable: false, indexable: false, posted_at: null },
      null,
      context,
    ),
    id: hexToNumericId(id),
  };
}

/** The URI of a local account. The key may be a forgotten handle, so it is shown only where other servers need it. */
export function accountUri({ services, clientInfo }: Context, user: Pick<UserRow, 'id' | 'handle' | 'key'>): string {
  const key = keyOf(user);
  return key === user.handle || isSiteFederating(services)
    ? actorUri(clientInfo.publicUrl, key)
    : permanentProfileUrl(clientInfo.publicUrl, user);
}

function serialize(user: UserRow, summary: AccountSummary, role: Role | null, context: Context) {
  const root = context.clientInfo.publicUrl;
  const [avatar, avatarStill] = imageUrlsOf('avatar', user, context);
  const [header, headerStill] = imageUrlsOf('header', user, context);
  const { handle, remote } = user;
  // In a remote profile, `@ada` is not our Ada.
  const mentions = remote && noMentions;
  return {
    id: packedPositionToNumericId(summary.place, context),
    username: remote ? addressOfHandle(handle).split('@')[0]! : handle,
    acct: handle,
    display_name: user.name,
    note: textToHtml(user.bio, root, mentions),
    url: remote?.url ?? `${root}/@${handle}`,
    uri: remote?.uri ?? accountUri(context, user),
    avatar,
    avatar_static: avatarStill,
    header,
    header_static: headerStill,
    created_at: `${formatDay(joinedAt(user))}T00:00:00.000Z`,
    last_status_at: summary.posted_at === null ? null : formatDay(summary.posted_at),
    followers_count: user.followerCount,
    following_count: user.followingCount,
    statuses_count: user.postCount,
    locked: remote?.locked ?? summary.locked,
    bot: user.bot ?? false,
    group: remote?.group ?? false,
    noindex: remote !== undefined,
    hide_collections: false,
    discoverable: !remote && summary.discoverable,
    indexable: remote ? (remote.indexable ?? false) : summary.indexable,
    emojis: toEmojis(remote, context),
    roles: toRoleBadges(role),
    fields: (user.fields ?? []).map(({ name, value }) => ({ name, value: lineToHtml(value, root, mentions), verified_at: null })),
  };
}

/** Apps treat a URL that ends in `missing.png` as no image. */
function imageUrlsOf(kind: 'avatar' | 'header', { [kind]: image, handle }: UserRow, context: Context): [original: string, still: string] {
  const fallback = kind === 'avatar' && handle !== unavailableHandle ? seedOf(handle) : 'original/missing';
  const url = image ? imageUrl(context, image, 'original') : `${context.clientInfo.publicUrl}/${kind}s/${fallback}.png`;
  return [url, image?.animated ? imageUrl(context, image, 'small') : url];
}
