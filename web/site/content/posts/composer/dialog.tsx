import { useEffect, useState } from 'preact/hooks';
import { t } from '../../../../base/texts.ts';
import { Dialog } from '../../../../ui/dialog.tsx';
import { refreshPost, cachedPost } from '../../../model/posts.ts';
import { draftOf, isDraftEmpty } from '../../../model/drafts.ts';
import { JoinToReply } from '../../channels/join-to-reply.tsx';
import { mustJoin } from '../../channels/membership.ts';
import { Composer } from './composer.tsx';
import { PostText } from '../post-text.tsx';
import { composeDetached, composerState } from './open.ts';

export function ComposerDialog() {
  if (!composerState.value) return null;
  const { to, draftKey, channel } = composerState.value;
  const close = () => (composerState.value = null);
  if (to !== undefined) return <ReplyDialog to={to} draftKey={draftKey} onClose={close} />;
  return (
    <Dialog title={t('composer.title')} onClose={close}>
      <Composer draftKey={draftKey} channel={channel} isFocused onPosted={close} />
    </Dialog>
  );
}

interface ReplyDialogProps {
  readonly to: string;
  readonly draftKey: string | undefined;
  readonly onClose: () => void;
}

function ReplyDialog({ to, draftKey, onClose }: ReplyDialogProps) {
  const [isGone, setGone] = useState(false);
  useEffect(() => {
    // The reply may have been rejected because its parent was deleted. After a reload, the parent may also not be cached yet.
    if (draftKey !== undefined) void refreshPost(to).then((isFound) => setGone(!isFound));
  }, [to, draftKey]);
  const post = cachedPost(to).value;
  if (isGone) {
    return (
      <Dialog title={t('composer.title')} onClose={onClose}>
        <p class="post-excerpt">{t('composer.parentDeleted')}</p>
        <Composer draftKey={draftKey} isFocused onPosted={onClose} />
      </Dialog>
    );
  }
  return (
    <Dialog title={post ? t('composer.replyTo', { name: post.author.name }) : t('posts.reply')} onClose={onClose}>
      {post && (
        <blockquote class="post-excerpt">
          <PostText post={post} />
        </blockquote>
      )}
      {post && mustJoin(post) && isDraftEmpty(draftOf(draftKey ?? to)) ? (
        <JoinToReply post={post} />
      ) : (
        <Composer inReplyTo={to} draftKey={draftKey} onDetach={composeDetached} isFocused onPosted={onClose} />
      )}
    </Dialog>
  );
}
