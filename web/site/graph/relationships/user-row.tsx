import type { ComponentChildren } from 'preact';
import { siteUrl } from '../../../base/urls.ts';
import { t } from '../../../base/texts.ts';
import { needsFollowRequest, cachedUser, type CachedUser } from '../../model/users.ts';
import { toggleRelationship } from './toggle-relationship.ts';
import { viewer } from '../../model/viewer.ts';
import { mutedUntil } from '../blocks/expiry.ts';
import { UserAvatar } from '../../components/user-avatar.tsx';
import { Excerpt } from '../../components/formatted-text.tsx';
import { navigate } from '../../navigation/router.ts';
import { DisplayName } from '../../components/emoji-text.tsx';
import { UserHandle } from '../../components/user-handle.tsx';
import './user-row.css';

interface UserRowProps {
  readonly handle: string;
  readonly bio?: string;
  /** Explains why the user is listed. */
  readonly note?: ComponentChildren;
  /** Replaces the default button. */
  readonly actions?: ComponentChildren;
  /** The relationship that the button toggles. The default is following. */
  readonly relation?: 'block' | 'mute' | undefined;
}

export function UserRow({ handle, bio = '', note, actions, relation }: UserRowProps) {
  const user = cachedUser(handle).value;
  if (!user) return null;
  return (
    <article class="user-row">
      <a href={siteUrl(`/@${handle}`)}>
        <UserAvatar handle={handle} />
        <span>
          <b translate={false}>
            <DisplayName of={user} />
          </b>
          <small translate={false}>
            <UserHandle handle={handle} />
          </small>
          {note && <small class="user-note">{note}</small>}
          {user.viewerMutesUntil && <small class="user-note">{mutedUntil(user.viewerMutesUntil)}</small>}
          {bio !== '' && <Excerpt text={bio} remote={user.remote} />}
        </span>
      </a>
      {actions ?? (relation ? <RelationButton handle={handle} relation={relation} /> : <FollowButton handle={handle} />)}
    </article>
  );
}

/** Shows Unblock instead if the viewer has blocked the user. */
export function FollowButton({ handle }: { readonly handle: string }) {
  return <RelationButton relation={cachedUser(handle).value?.viewerBlocks ? 'block' : 'follow'} handle={handle} />;
}

const relations = {
  follow: { flag: 'viewerFollows', on: t('follows.following'), off: t('follows.follow') },
  block: { flag: 'viewerBlocks', on: t('blocks.unblock'), off: t('blocks.block') },
  mute: { flag: 'viewerMutes', on: t('mutes.unmute'), off: t('mutes.mute') },
} as const;

const requestFor = ({ locked }: CachedUser) =>
  ({ flag: 'viewerRequested', on: t('follows.requested'), off: locked ? t('follows.request') : t('follows.follow') }) as const;

interface RelationButtonProps {
  readonly handle: string;
  readonly relation: keyof typeof relations;
}

/** Toggles a follow, block or mute. */
export function RelationButton({ handle, relation }: RelationButtonProps) {
  const user = cachedUser(handle).value;
  if (!user || viewer.value?.handle === handle) return null;
  // A post says too little about its author to choose between following and requesting.
  if (relation === 'follow' && user.locked === undefined) return null;
  const { flag, on, off } = relation === 'follow' && needsFollowRequest(user) ? requestFor(user) : relations[relation];
  const text = user[flag] ? on : off;
  return (
    <button
      type="button"
      class={`button small follow${relation === 'follow' && !user[flag] ? ' main' : ''}`}
      aria-label={t('common.actionOn', { action: text, name: user.name })}
      onClick={() => (viewer.peek() ? void toggleRelationship(relation, handle) : navigate('/join'))}
    >
      {text}
    </button>
  );
}
