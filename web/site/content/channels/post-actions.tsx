import { t } from '../../../base/texts.ts';
import { Dialog } from '../../../ui/dialog.tsx';
import { Form, type FormValues } from '../../../ui/form.tsx';
import { showToast } from '../../../ui/toast.tsx';
import { mutate, mutateOnce } from '../../model/mutate.ts';
import { cachedPost, markDeleted } from '../../model/posts.ts';
import type { PostDialogProps } from '../posts/open-dialog.ts';
import { summaryOf } from '../posts/summary.ts';
import { pinChannelPostMutation, removeChannelPostMutation } from './operations.generated.ts';
import { showError, storeChannel } from './state.ts';

export function setPinnedInChannel(id: string, pinned: boolean): Promise<void> {
  return mutate(pinChannelPostMutation, { id, pinned }).then(({ channel }) => {
    if (channel) storeChannel(channel.id, channel);
    showToast(pinned ? t('channels.pinned') : t('posts.unpinnedToast'));
  }, showError);
}

export function RemovePostDialog({ id, onClose }: PostDialogProps) {
  const post = cachedPost(id).value;
  const remove = async ({ reason = '' }: FormValues) => {
    await mutateOnce(removeChannelPostMutation, { input: { id }, reason });
    markDeleted(id);
    onClose();
    cachedPost(id).value = null;
    showToast(t('posts.deleted'));
  };
  return (
    <Dialog title={t('channels.removePost')} onClose={onClose}>
      <Form submit={t('channels.removePost')} kind="danger" onSubmit={remove}>
        <blockquote class="post-excerpt" dir="auto">
          {post && summaryOf(post)}
        </blockquote>
        <p>{t('channels.removePostHint')}</p>
        <label class="field">
          <span>{t('channelNotices.reason')}</span>
          <textarea class="input" name="reason" dir="auto" rows={3} />
          <small>{t('channelNotices.reasonHint')}</small>
        </label>
      </Form>
    </Dialog>
  );
}
