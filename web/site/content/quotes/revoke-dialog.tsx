import { t } from '../../../base/texts.ts';
import { Dialog } from '../../../ui/dialog.tsx';
import { Form } from '../../../ui/form.tsx';
import { changePost } from '../edits/changes.ts';
import type { PostDialogProps } from '../posts/open-dialog.ts';
import { revokeQuoteMutation } from './operations.generated.ts';

export function RevokeQuoteDialog({ id, onClose }: PostDialogProps) {
  return (
    <Dialog title={t('Remove the quote')} onClose={onClose}>
      <Form submit={t('Take my post out')} kind="danger" onSubmit={() => changePost(revokeQuoteMutation, { id }).then(onClose)}>
        <p>{t('Take your post out of this one? That cannot be undone.')}</p>
      </Form>
    </Dialog>
  );
}
