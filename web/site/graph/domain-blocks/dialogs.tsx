import { t } from '../../../base/texts.ts';
import { Dialog } from '../../../ui/dialog.tsx';
import { Form } from '../../../ui/form.tsx';
import { showToast } from '../../../ui/toast.tsx';
import { mutate } from '../../model/mutate.ts';
import { clearViewCache } from '../../navigation/view-cache.ts';
import { blockDomainMutation, unblockDomainMutation } from './operations.generated.ts';
import './domain-blocks.css';

interface ChangeProps {
  readonly domains: readonly string[];
  readonly isBlocking: boolean;
  readonly onChange: () => unknown;
  readonly onClose: () => void;
}

/** Blocking asks first, because unblocking does not bring the follows back. */
export function DomainBlockDialog({ domains, isBlocking, onChange, onClose }: ChangeProps) {
  const domain = domains[0]!;
  const blockTitle = domains.length > 1 ? t('domainBlocks.several') : t('domainBlocks.block', { domain });

  async function submit(): Promise<void> {
    try {
      for (const each of domains) await mutate(isBlocking ? blockDomainMutation : unblockDomainMutation, { domain: each });
    } finally {
      clearViewCache();
    }
    await onChange();
    onClose();
    showToast(t('common.saved'));
  }

  return (
    <Dialog title={isBlocking ? blockTitle : t('domainBlocks.unblock', { domain })} onClose={onClose}>
      <Form submit={isBlocking ? t('blocks.block') : t('blocks.unblock')} kind={isBlocking ? 'danger' : 'main'} onSubmit={submit}>
        {domains.length > 1 && (
          <p class="domain-names" dir="ltr" translate={false} tabIndex={0}>
            {domains.join(', ')}
          </p>
        )}
        <p>{isBlocking ? t('domainBlocks.hides') : t('domainBlocks.unblockHint')}</p>
        {isBlocking && <p>{t('domainBlocks.endsFollows')}</p>}
        {isBlocking && <p>{t('domainBlocks.followsStayEnded')}</p>}
      </Form>
    </Dialog>
  );
}
