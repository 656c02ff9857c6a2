import { t } from '../../../base/texts.ts';
import { Dialog } from '../../../ui/dialog.tsx';
import { Form } from '../../../ui/form.tsx';
import { changePost } from '../edits/changes.ts';
import type { PostDialogProps } from '../posts/open-dialog.ts';
import { closePollMutation } from './close.generated.ts';

export function ClosePollDialog({ id, onClose }: PostDialogProps) {
  return (
    <Dialog title={t('polls.close')} onClose={onClose}>
      <Form submit={t('polls.close')} kind="danger" onSubmit={() => changePost(closePollMutation, { id }).then(onClose)}>
        <p>{t('polls.closeHint')}</p>
      </Form>
    </Dialog>
  );
}
