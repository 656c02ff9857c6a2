import { t } from '../../../base/texts.ts';
import { Dialog } from '../../../ui/dialog.tsx';
import { Form } from '../../../ui/form.tsx';
import { changePost } from '../edits/changes.ts';
import type { PostDialogProps } from '../posts/open-dialog.ts';
import { revokeQuoteMutation } from './operations.generated.ts';

export function RevokeQuoteDialog({ id, onClose }: PostDialogProps) {
  return (
    <Dialog title={t('quotes.remove')} onClose={onClose}>
      <Form submit={t('quotes.revoke')} kind="danger" onSubmit={() => changePost(revokeQuoteMutation, { id }).then(onClose)}>
        <p>{t('quotes.confirmRevoke')}</p>
      </Form>
    </Dialog>
  );
}
