import { useState } from 'preact/hooks';
import { t } from '../../../base/texts.ts';
import { Dialog } from '../../../ui/dialog.tsx';
import { Form, type FormValues } from '../../../ui/form.tsx';
import { showToast } from '../../../ui/toast.tsx';
import { mutate } from '../../model/mutate.ts';
import { cachedPost } from '../../model/posts.ts';
import { RevokeLinksField, revokeLinksIfChosen } from '../channel-links/revoke-field.tsx';
import type { PostDialogProps } from '../posts/open-dialog.ts';
import { summaryOf } from '../posts/summary.ts';
import { pinChannelPostMutation, removePostMutation } from './operations.generated.ts';
import { showError, storeChannel } from './state.ts';
import { restorePost } from '../removals/restore.ts';
import { formLimits } from '../../../ui/form-limits.ts';
import { accessChanges } from './membership.ts';

export function setPinnedInChannel(id: string, pinned: boolean): Promise<void> {
  return mutate(pinChannelPostMutation, { id, pinned }).then(({ channel }) => {
    if (channel) storeChannel(channel.id, channel);
    showToast(pinned ? t('channels.pinned') : t('posts.unpinnedToast'));
  }, showError);
}

export function RemovePostDialog({ id, onClose }: PostDialogProps) {
  // Another manager may remove the post while the dialog is open.
  const [post] = useState(cachedPost(id).peek());
  const [bans, setBans] = useState(false);
  if (!post?.channel) return null;
  const { author, channel } = post;
  const remove = async (entered: FormValues) => {
    const { reason = '', ban } = entered;
    await mutate(removePostMutation, { id, reason, ban: Boolean(ban) });
    if (ban) accessChanges.value += 1;
    await revokeLinksIfChosen(channel.id, entered);
    onClose();
    cachedPost(id).value = null;
    showToast(ban ? t('removals.doneAndBanned', { handle: author.handle }) : t('removals.done'), {
      text: ban ? t('removals.restore') : t('removals.undo'),
      run: () => void restorePost(id),
    });
  };
  return (
    <Dialog title={t('channels.removePost')} onClose={onClose}>
      <Form submit={t('channels.removePost')} kind="danger" onSubmit={remove}>
        <blockquote class="post-excerpt" dir="auto">
          {summaryOf(post)}
        </blockquote>
        <p>{t('channels.removePostHint')}</p>
        <label class="field">
          <span>{t('channelNotices.reason')}</span>
          <textarea class="input" name="reason" data-length-max={formLimits.moderationWordsGraphemesMax} dir="auto" rows={2} />
          <small>{t('channelNotices.reasonHint')}</small>
        </label>
        <label class="check">
          <input type="checkbox" name="ban" data-unguarded onChange={(event) => setBans(event.currentTarget.checked)} />
          {t('removals.alsoBan', { handle: author.handle })}
        </label>
        {bans && <RevokeLinksField channelId={channel.id} />}
      </Form>
    </Dialog>
  );
}
