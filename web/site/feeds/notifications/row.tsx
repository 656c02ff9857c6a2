import { siteUrl } from '../../../base/urls.ts';
import { rich, t } from '../../../base/texts.ts';
import { Icon } from '../../../ui/icon.tsx';
import { Avatars } from './avatars.tsx';
import type { NotificationGroup } from './operations.generated.ts';
import { isMutedOrBlocked } from '../../model/users.ts';
import { postPath, cachedPost } from '../../model/posts.ts';
import { Names, NameWithHost } from '../../components/names.tsx';
import { summaryOf } from '../../content/posts/summary.ts';
import { ChannelLabel } from '../../content/channels/label.tsx';
import { Excerpt } from '../../components/formatted-text.tsx';
import { cardLinkProps } from '../../navigation/router.ts';
import { viewer } from '../../model/viewer.ts';

const displayByKind = {
  FOLLOW: { icon: 'person', text: 'notifications.follow' },
  FOLLOW_REQUEST: { icon: 'person', text: 'notifications.followRequest' },
  FOLLOW_ACCEPTED: { icon: 'check', text: 'notifications.followAccepted' },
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
const reaction = { icon: 'heart', text: 'notifications.reaction' } as const;
const editedPoll = { icon: 'poll', text: 'notifications.pollEdited' } as const;

export function NotificationRow({ group }: { readonly group: NotificationGroup }) {
  const { latest, count, actorCount } = group;
  const kind = latest.kind;
  const actors = group.actors.filter(({ handle }) => !isMutedOrBlocked(handle));
  const post = latest.post && cachedPost(latest.post.id).value;
  if (actors.length === 0) return null;
  const emoji = latest.emoji === '❤️' ? null : latest.emoji;
  const { icon, text } = emoji ? reaction : displayOf(group, Boolean(post?.poll?.viewerChoices.length));
  const isSeries = kind === 'POST' && count > 1;
  const path = isSeries
    ? `/channels/${post?.channel?.id}`
    : post
      ? postPath(post)
      : kind === 'FOLLOW_REQUEST'
        ? '/requests'
        : actorCount > 1
          ? `/@${viewer.value?.handle}/followers`
          : `/@${actors[0]!.handle}`;
  return (
    <article class={`notification notification-${icon}`} {...cardLinkProps(path)}>
      {emoji ? <span class="notification-emoji">{emoji}</span> : <Icon name={icon} filled={icon === 'heart'} />}
      <div>
        <Avatars of={actors} at={latest.createdAt} />
        <p>
          <a href={siteUrl(path)}>
            {isSeries ? t('timelines.newPosts', { count }) : rich(text, { names: <b>{namesOf(group, actors)}</b>, count: actorCount })}
          </a>
        </p>
        {post?.channel && <ChannelLabel channel={post.channel} isPrivate={post.channel.access !== 'OPEN'} />}
        {post && (
          <p class="notification-post">
            <Excerpt text={summaryOf(post)} />
          </p>
        )}
      </div>
    </article>
  );
}

function displayOf({ latest: { kind, isNewMember }, count }: NotificationGroup, hasVoted: boolean) {
  if (isNewMember && count === 1) return newMember;
  if (kind === 'EDIT' && hasVoted) return editedPoll;
  return displayByKind[kind as keyof typeof displayByKind] ?? unknownKind;
}

function namesOf({ actorCount, isCountCapped }: NotificationGroup, actors: NotificationGroup['actors']) {
  if (actorCount <= 2) return <Names of={actors} />;
  const values = { name: <NameWithHost of={actors[0]!} />, count: actorCount - 1 };
  return isCountCapped ? rich('notifications.countlessNames', values) : rich('common.manyNames', values);
}
