import type { ApiError } from '../../../base/api.ts';
import { showToast } from '../../../ui/toast.tsx';
import { mutate } from '../../model/mutate.ts';
import { t } from '../../../base/texts.ts';
import { Dialog } from '../../../ui/dialog.tsx';
import { Form } from '../../../ui/form.tsx';
import { markDeleted, cachedPost } from '../../model/posts.ts';
import type { PostDialogProps } from './open-dialog.ts';
import { summaryOf } from './summary.ts';
import { deletePostMutation } from './operations.generated.ts';

export function DeleteDialog({ id, onClose }: PostDialogProps) {
  const post = cachedPost(id).value;
  const remove = () => {
    onClose();
    return deletePost(id);
  };
  return (
    <Dialog title={t('posts.confirmDelete')} onClose={onClose}>
      <Form submit={t('common.delete')} kind="danger" onSubmit={remove}>
        <blockquote class="post-excerpt" dir="auto">
          {post && summaryOf(post)}
        </blockquote>
      </Form>
    </Dialog>
  );
}

async function deletePost(id: string): Promise<void> {
  const cached = cachedPost(id);
  const post = cached.peek();
  cached.value = null;
  try {
    await mutate(deletePostMutation, { id });
    markDeleted(id);
    showToast(t('posts.deleted'));
  } catch (error) {
    cached.value = post;
    showToast((error as ApiError).message);
  }
}
