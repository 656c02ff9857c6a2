import { siteUrl } from '../../../base/urls.ts';
import { rich, t } from '../../../base/texts.ts';
import { Icon } from '../../../ui/icon.tsx';
import { Time } from '../../../ui/time.tsx';
import type { NotificationGroup } from './group.ts';
import { groupSizeMax } from './list.ts';
import { isMutedOrBlocked } from '../../model/users.ts';
import { postPath, cachedPost } from '../../model/posts.ts';
import { UserAvatar } from '../../components/user-avatar.tsx';
import { Names, NameWithHost } from '../../components/names.tsx';
import { summaryOf } from '../../content/posts/summary.ts';
import { ChannelLabel } from '../../content/channels/label.tsx';
import { Excerpt } from '../../components/formatted-text.tsx';
import { cardLinkProps } from '../../navigation/router.ts';

const displayByKind = {
  FOLLOW: { icon: 'person', text: 'notifications.follow' },
  FOLLOW_REQUEST: { icon: 'person', text: 'notifications.followRequest' },
  LIKE: { icon: 'heart', text: 'notifications.like' },
  REPOST: { icon: 'repost', text: 'notifications.repost' },
  EDIT: { icon: 'feather', text: 'notifications.edit' },
  POST: { icon: 'bell', text: 'notifications.newPost' },
  POLL: { icon: 'poll', text: 'notifications.pollEnded' },
  POST_RESTORED: { icon: 'check', text: 'removals.restoredNotice' },
} as const;

/** For a product's record, and for the kinds of a later release. */
const unknownKind = { icon: 'bell', text: 'notifications.other' } as const;
const newMember = { icon: 'person', text: 'notifications.newMember' } as const;
const editedPoll = { icon: 'poll', text: 'notifications.pollEdited' } as const;

const excerptsMax = 3;

export function NotificationRow({ group }: { readonly group: NotificationGroup }) {
  const kind = group.kind as keyof typeof displayByKind;
  const actors = group.actors.filter(({ handle }) => !isMutedOrBlocked(handle));
  const post = group.post && cachedPost(group.post.id).value;
  if (actors.length === 0) return null;
  const hasTotal = (kind === 'LIKE' || kind === 'REPOST') && group.actors.length >= groupSizeMax;
  const all = post && hasTotal ? post[kind === 'LIKE' ? 'likeCount' : 'repostCount'] : 0;
  const count = Math.max(actors.length, all);
  const { icon, text } = group.isNewMember
    ? newMember
    : kind === 'EDIT' && post?.poll?.viewerChoices.length
      ? editedPoll
      : (displayByKind[kind] ?? unknownKind);
  const series = group.newPostIds.length > 1 && group.newPostIds;
  const excerpts = series ? series.slice(0, excerptsMax).map((id) => cachedPost(id).value) : [post];
  const path = series
    ? `/channels/${group.post?.channel?.id}`
    : post
      ? postPath(post)
      : kind === 'FOLLOW_REQUEST'
        ? '/requests'
        : `/@${actors[0]!.handle}`;
  return (
    <article class={`notification notification-${icon}`} {...cardLinkProps(path)}>
      <Icon name={icon} filled={icon === 'heart'} />
      <div>
        <p class="notification-avatars">
          {actors.slice(0, 8).map(({ handle, name }) => (
            <a key={handle} href={siteUrl(`/@${handle}`)} aria-label={name}>
              <UserAvatar handle={handle} size="s" />
            </a>
          ))}
          <Time at={group.createdAt} />
        </p>
        <p>
          <a href={siteUrl(path)}>
            {series
              ? t('timelines.newPosts', { count: series.length })
              : rich(text, {
                  names: (
                    <b>
                      {count > 2 ? (
                        rich('common.manyNames', { name: <NameWithHost of={actors[0]!} />, count: count - 1 })
                      ) : (
                        <Names of={actors} />
                      )}
                    </b>
                  ),
                  count,
                })}
          </a>
        </p>
        {post?.channel && <ChannelLabel channel={post.channel} isPrivate={post.channel.access !== 'OPEN'} />}
        {excerpts.map(
          (each) =>
            each && (
              <p key={each.id} class="notification-post">
                <Excerpt text={summaryOf(each)} />
              </p>
            ),
        )}
      </div>
    </article>
  );
}
