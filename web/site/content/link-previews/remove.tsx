import { t } from '../../../base/texts.ts';
import { changePost } from '../edits/changes.ts';
import type { PostDialogProps } from '../posts/open-dialog.ts';
import { removeLinkPreviewMutation } from './operations.generated.ts';
import { Dialog } from '../../../ui/dialog.tsx';
import { Form } from '../../../ui/form.tsx';

export function RemovePreviewDialog({ id, onClose }: PostDialogProps) {
  return (
    <Dialog title={t('linkPreviews.remove')} onClose={onClose}>
      <Form submit={t('linkPreviews.remove')} kind="danger" onSubmit={() => changePost(removeLinkPreviewMutation, { id }).then(onClose)}>
        <p>{t('linkPreviews.removeHint')}</p>
      </Form>
    </Dialog>
  );
}
