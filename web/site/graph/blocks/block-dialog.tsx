import { t } from '../../../base/texts.ts';
import { Dialog } from '../../../ui/dialog.tsx';
import { Form } from '../../../ui/form.tsx';
import { showToast } from '../../../ui/toast.tsx';
import { toggleRelationship } from '../relationships/toggle-relationship.ts';
import { isRemoteHandle } from '../../../../src/text/addresses.ts';
import { site } from '../../../base/site.ts';

/** Blocking asks first, because unblocking does not bring the follows back. */
export function BlockDialog({ handle, onClose }: { readonly handle: string; readonly onClose: () => void }) {
  const block = async () => {
    onClose();
    if (await toggleRelationship('block', handle)) showToast(t('blocks.done', { handle }));
  };
  return (
    <Dialog title={t('blocks.blockUser', { handle })} onClose={onClose}>
      <Form submit={t('blocks.block')} kind="danger" onSubmit={block}>
        <p>{t('blocks.confirm')}</p>
        {site.federates && isRemoteHandle(handle) && <p>{t('fediverse.blockNote')}</p>}
      </Form>
    </Dialog>
  );
}
