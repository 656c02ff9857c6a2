import { t } from '../../../base/texts.ts';
import { Dialog } from '../../../ui/dialog.tsx';
import { Form } from '../../../ui/form.tsx';
import { deletePost, postOf } from '../../model/posts.ts';
import { changePost } from '../edits/changes.ts';
import type { PostDialogProps } from './post-dialog.tsx';
import { gistOf } from './post-text.tsx';

export function DeleteDialog({ id, onClose }: PostDialogProps) {
  const post = postOf(id).value;
  const remove = () => {
    onClose();
    return deletePost(id);
  };
  return (
    <Dialog title={t('Delete this post?')} onClose={onClose}>
      <Form submit={t('Delete')} kind="danger" onSubmit={remove}>
        <blockquote class="answered" dir="auto">
          {post && gistOf(post)}
        </blockquote>
      </Form>
    </Dialog>
  );
}

export function RevokeQuoteDialog({ id, onClose }: PostDialogProps) {
  return (
    <Dialog title={t('Remove the quote')} onClose={onClose}>
      <Form submit={t('Take my post out')} kind="danger" onSubmit={() => changePost('revoke', { id }).then(onClose)}>
        <p>{t('Take your post out of this one? That cannot be undone.')}</p>
      </Form>
    </Dialog>
  );
}
