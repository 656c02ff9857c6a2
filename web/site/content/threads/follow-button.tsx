import type { ApiError } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { showToast } from '../../../ui/toast.tsx';
import type { Post } from '../../model/fragments.generated.ts';
import type { WatchedThread } from './activity.ts';

interface FollowProps {
  readonly post: Post;
  readonly thread: WatchedThread;
  readonly isFollowing: boolean;
  readonly onChange?: () => void;
}

/** Follows or unfollows a post's thread, and says which notifications the viewer gets from now on. */
export function FollowThreadButton({ post: { id, channel }, thread, isFollowing, onChange }: FollowProps) {
  const unfollowed = channel ? t('threadFollows.unfollowedInChannel') : t('threadFollows.unfollowed');
  const toggle = async () => {
    await thread.setFollowing(id, !isFollowing);
    showToast(isFollowing ? unfollowed : t('threadFollows.followed'));
    onChange?.();
  };
  return (
    <button class="button small" type="button" onClick={() => void toggle().catch(({ message }: ApiError) => showToast(message))}>
      {isFollowing ? t('threadFollows.unfollow') : t('threadFollows.follow')}
    </button>
  );
}
