import { useMemo, useState } from 'preact/hooks';
import { siteUrl } from '../../base/urls.ts';
import { execute } from '../../base/api.ts';
import { locale, rich, t } from '../../base/texts.ts';
import { Icon } from '../../ui/icon.tsx';
import { lazy } from '../../ui/lazy.tsx';
import { Menu, type MenuItem } from '../../ui/menu.tsx';
import { storeUser, cachedUser } from '../model/users.ts';
import { storePost } from '../model/posts.ts';
import { getTimeline, readingOffset } from '../feeds/timelines/timeline.ts';
import type { Profile as ProfileData } from '../model/fragments.generated.ts';
import { isViewer, viewer } from '../model/viewer.ts';
import { UserAvatar, ProfileHeader } from '../components/user-avatar.tsx';
import { ProfileFields } from '../identity/accounts/profile-fields.tsx';
import { FollowButton, RelationButton } from '../graph/relationships/user-row.tsx';
import { TimelineView } from '../feeds/timelines/timeline-view.tsx';
import { relationshipMenuItems } from '../graph/relationships/menu-items.ts';
import { PostRow } from '../content/posts/post.tsx';
import { conversationPath } from '../messaging/direct-messages/unread.ts';
import { RoleBadge } from '../identity/roles/badge.tsx';
import { moderatorItems } from '../identity/roles/role.ts';
import { openReportDialog } from '../model/report-target.ts';
import { LongText } from '../components/long-text.tsx';
import { route } from '../navigation/router.ts';
import { useHistoryState } from '../navigation/use-history-state.ts';
import { Empty } from '../components/empty.tsx';
import { profileQuery } from './operations.generated.ts';
import { userMediaQuery, userTimelineQuery } from '../feeds/timelines/operations.generated.ts';
import { followOptionItems } from '../graph/follow-options/menu-items.ts';
import { site } from '../../base/site.ts';
import { DisplayName } from '../components/emoji-text.tsx';
import { RichText } from '../components/rich-text.tsx';
import './profile.css';

const ListsDialog = lazy(async () => (await import('../feeds/lists/members.tsx')).ListsDialog, { hideSpinner: true });
const NotifyButton = lazy(async () => (await import('../graph/follow-options/follow-options.tsx')).NotifyButton, { hideSpinner: true });
const MovedNotice = lazy(async () => (await import('../federation/moves/notice.tsx')).MovedNotice, { hideSpinner: true });
const PrivateNote = lazy(async () => (await import('../graph/private-notes/private-note.tsx')).PrivateNote, { hideSpinner: true });
const RemoteNote = lazy(async () => (await import('../components/remote-note.tsx')).RemoteNote, { hideSpinner: true });
const ProfileAddress = lazy(async () => (await import('../federation/relationships/address.tsx')).ProfileAddress, { hideSpinner: true });
const ProfileBackfill = lazy(async () => (await import('../federation/fetches/profile-backfill.tsx')).ProfileBackfill);
const DomainMenuItem = lazy(async () => (await import('../graph/domain-blocks/menu-item.tsx')).DomainMenuItem, { hideSpinner: true });
const EditProfile = lazy(async () => (await import('../identity/accounts/edit-profile.tsx')).EditProfile, { hideSpinner: true });

/** Everything below the header of a profile's page. */
export function ProfileContent({ profile }: { readonly profile: ProfileData }) {
  return (
    <>
      <ProfileCard profile={profile} />
      <ProfilePosts userId={profile.id} handle={profile.handle} />
    </>
  );
}

/** New pins would push down what the viewer is reading, so they appear only near the top of the page. */
async function reloadProfile(handle: string): Promise<void> {
  const before = cachedUser(handle).peek();
  const { user } = await execute(profileQuery, { handle });
  // The viewer may have followed or blocked the user meanwhile, which this response would undo on the screen.
  if (cachedUser(handle).peek() !== before) return reloadProfile(handle);
  for (const post of user?.pins ?? []) storePost(post);
  if (user) storeUser(scrollY < readingOffset ? user : { ...user, pinnedPosts: cachedUser(handle).peek()?.pinnedPosts ?? [] });
}

const monthFormat = new Intl.DateTimeFormat(locale, { month: 'long', year: 'numeric' });
const compact = new Intl.NumberFormat(locale, { notation: 'compact' });
const countValues = (count: number) => ({ count, number: <b dir="auto">{compact.format(count)}</b> });

function ProfileCard({ profile }: { readonly profile: ProfileData }) {
  const { id, handle, name, bio, createdAt, followerCount, followingCount, postCount, followsViewer, viewerMutes } = profile;
  const [isEditing, setEditing] = useState(false);
  const [isListsDialogOpen, setListsDialogOpen] = useState(false);
  const [domainItems, setDomainItems] = useState<readonly MenuItem[]>([]);
  const isOwn = isViewer(handle);
  const hasFollowButton = !profile.movedTo || profile.viewerFollows || profile.viewerRequested || profile.viewerBlocks;
  const followOptions = cachedUser(handle).value?.viewerFollowOptions;
  return (
    <section class="profile">
      <ProfileHeader handle={handle} header={profile.header} />
      <div class="profile-top">
        <UserAvatar handle={handle} size="l" />
        {isOwn && (
          <button class="button small" type="button" onClick={() => setEditing(true)}>
            {t('profile.edit')}
          </button>
        )}
        {!isOwn && viewer.value && (
          <Menu
            label={t('common.moreOptions', { name })}
            items={() => [
              ...followOptionItems(handle),
              ...relationshipMenuItems(handle),
              ...domainItems,
              ...(profile.viewerFollows ? [{ icon: 'list', text: t('lists.addTo'), run: () => setListsDialogOpen(true) } as const] : []),
              ...moderatorItems(id),
              {
                icon: 'flag',
                text: t('reports.report'),
                run: () => openReportDialog({ handle, userId: id }, t('reports.user', { handle })),
              },
            ]}
          />
        )}
        {!isOwn && viewer.value && !profile.viewerBlocks && (
          <a class="button small" href={siteUrl(conversationPath([id]))} aria-label={t('messages.message')} title={t('messages.message')}>
            <Icon name="letter" />
          </a>
        )}
        {followOptions && <NotifyButton handle={handle} isOn={followOptions.notify} />}
        {hasFollowButton && <FollowButton handle={handle} />}
      </div>
      <h2>
        <DisplayName of={profile} />
      </h2>
      <p class="profile-handle">
        <bdi dir="ltr">@{handle}</bdi> {profile.staffRole && <RoleBadge of={profile.staffRole} />}{' '}
        {profile.bot && <span>{t('profileFields.bot')}</span>} {followsViewer && <span>{t('profile.followsYou')}</span>}
      </p>
      {profile.movedTo && <MovedNotice target={profile.movedTo.handle} linksToSettings={isOwn} />}
      {profile.locked && (
        <p class="profile-muted">
          <Icon name="lock" />
          <span>{t('privateAccount.title')}</span>
        </p>
      )}
      {!isOwn && viewerMutes && (
        <p class="profile-muted">
          <Icon name="mute" />
          <span>{t('profile.muted')}</span>
          <RelationButton handle={handle} relation="mute" />
        </p>
      )}
      {bio !== '' && (
        <LongText key={bio}>
          <RichText text={bio} remote={profile.remote} />
        </LongText>
      )}
      <ProfileFields fields={profile.fields} remote={profile.remote} />
      <p class="profile-counts">
        <a href={siteUrl(`/@${handle}/following`)}>{rich('profile.followingCount', countValues(followingCount))}</a>
        <a href={siteUrl(`/@${handle}/followers`)}>{rich('profile.followerCount', countValues(followerCount))}</a>
        <span>{rich('profile.postCount', countValues(postCount))}</span>
        <span>{rich('profile.joined', { month: <bdi>{monthFormat.format(new Date(createdAt))}</bdi> })}</span>
      </p>
      {profile.remote && <RemoteNote kind="profile" url={profile.remote.url} />}
      {!profile.remote && !profile.movedTo && site.federates && (isOwn || !viewer.value) && <ProfileAddress handle={handle} />}
      {!isOwn && viewer.value && <PrivateNote handle={handle} />}
      {isListsDialogOpen && <ListsDialog handle={handle} onClose={() => setListsDialogOpen(false)} />}
      {profile.remote && viewer.value && <DomainMenuItem handle={handle} onItems={setDomainItems} />}
      {isEditing && <EditProfile profile={profile} onClose={() => setEditing(false)} />}
    </section>
  );
}

const tabs = { posts: t('posts.title'), replies: t('profile.withReplies'), media: t('profile.media') };
type Tab = keyof typeof tabs;

function ProfilePosts({ userId, handle }: { readonly userId: string; readonly handle: string }) {
  const [tab, setTab] = useHistoryState<Tab>('tab', 'posts');
  const hasReplies = tab === 'replies';
  const { key } = route.value;
  const user = cachedUser(handle).value;
  const timeline = useMemo(
    () =>
      tab === 'media'
        ? getTimeline(`@${userId} ${tab} ${key}`, { query: userMediaQuery, variables: { handle: userId } })
        : getTimeline(`@${userId} ${tab} ${key}`, { query: userTimelineQuery, variables: { handle: userId, replies: hasReplies } }),
    [userId, tab, key],
  );
  if (user?.viewerBlocks) return <Empty title={t('profile.blocked', { handle })} text={t('profile.blockedHint')} />;
  if (user?.viewerBlocksDomain) return <Empty title={t('profile.noVisiblePosts')} />;
  // The count includes posts that the viewer cannot see, but not those that never reached this site.
  const hasNoPosts = user?.postCount === 0 && !user.remote;
  const visitorHint = hasNoPosts ? t('profile.empty', { handle }) : t('profile.noVisiblePosts');
  const empty =
    tab === 'media' ? (
      <Empty title={t('profile.noMedia')} />
    ) : (
      <Empty title={hasNoPosts ? t('common.empty') : t('profile.noPosts')} text={isViewer(handle) ? t('profile.emptyOwn') : visitorHint} />
    );
  const pinnedIds = tab === 'posts' ? user?.pinnedPosts?.map(({ id }) => id) : undefined;
  const posts = (
    <TimelineView key={tab} label={t('profile.timeline', { handle })} timeline={timeline} pinnedIds={pinnedIds} empty={empty} showsMuted />
  );
  return (
    <>
      <div class="tabs profile-tabs" role="group" aria-label={t('profile.tabs')}>
        {(Object.keys(tabs) as Tab[]).map((name) => (
          <button key={name} type="button" aria-pressed={tab === name} onClick={() => setTab(name)}>
            {tabs[name]}
          </button>
        ))}
      </div>
      {pinnedIds?.map((id) => (
        <PostRow key={id} id={id} isPinned showsMuted />
      ))}
      {user?.remote && viewer.value && tab !== 'media' ? (
        <ProfileBackfill
          key={`${handle} ${hasReplies} ${key}`}
          {...{ handle, hasReplies, timeline }}
          onRefreshed={() => reloadProfile(handle)}
        >
          {posts}
        </ProfileBackfill>
      ) : (
        posts
      )}
    </>
  );
}
