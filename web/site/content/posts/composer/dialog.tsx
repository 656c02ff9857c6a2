import { useEffect, useState } from 'preact/hooks';
import { t } from '../../../../base/texts.ts';
import { Dialog } from '../../../../ui/dialog.tsx';
import { refreshPost, postOf } from '../../../model/posts.ts';
import { Composer } from './composer.tsx';
import { PostText } from '../post-text.tsx';
import { writeApart, writing } from './open.ts';

export function WritingDialog() {
  if (!writing.value) return null;
  const { to, about } = writing.value;
  const close = () => (writing.value = null);
  if (to !== undefined) return <ReplyDialog to={to} about={about} onClose={close} />;
  return (
    <Dialog title={t('composer.title')} onClose={close}>
      <Composer about={about} isFocused onPosted={close} />
    </Dialog>
  );
}

interface ReplyDialogProps {
  readonly to: string;
  readonly about: string | undefined;
  readonly onClose: () => void;
}

function ReplyDialog({ to, about, onClose }: ReplyDialogProps) {
  const [isGone, setGone] = useState(false);
  useEffect(() => {
    // Refused, perhaps because what it answers is no longer there. Nor may it be known yet, after a reload.
    if (about !== undefined) void refreshPost(to).then((isFound) => setGone(!isFound));
  }, [to, about]);
  const post = postOf(to).value;
  if (isGone) {
    return (
      <Dialog title={t('composer.title')} onClose={onClose}>
        <p class="answered">{t('composer.parentDeleted')}</p>
        <Composer about={about} isFocused onPosted={onClose} />
      </Dialog>
    );
  }
  return (
    <Dialog title={post ? t('composer.replyTo', { name: post.author.name }) : t('posts.reply')} onClose={onClose}>
      {post && (
        <blockquote class="answered">
          <PostText post={post} />
        </blockquote>
      )}
      <Composer inReplyTo={to} about={about} onApart={writeApart} isFocused onPosted={onClose} />
    </Dialog>
  );
}
