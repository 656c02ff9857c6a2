import type { ComponentChildren } from 'preact';
import { t } from '../../../base/texts.ts';
import type { ChangeDomainRulesInput } from './operations.generated.ts';
import { useState } from 'preact/hooks';
import { Dialog } from '../../../ui/dialog.tsx';
import { Form } from '../../../ui/form.tsx';
import { showToast } from '../../../ui/toast.tsx';
import { sendChange, type Totals } from './change.ts';
import { Fact } from './fact.tsx';

export interface ChangeProps {
  readonly onClose: () => void;
  readonly onChange: () => Promise<void>;
}

interface ChangeDialogProps extends ChangeProps {
  readonly title: string;
  readonly input: ChangeDomainRulesInput;
  readonly children: ComponentChildren;
}

/** Asks for confirmation before an import, and before any change that restricts known accounts. */
export function ChangeDialog({ title, input, children, onClose, onChange }: ChangeDialogProps) {
  const [preview, setPreview] = useState<Totals & { readonly of: string }>();
  const current = JSON.stringify(input);
  const shown = preview?.of === current ? preview : undefined;

  async function submit(): Promise<void | 'unsaved'> {
    if (!shown) {
      const totals = await sendChange({ ...input, dryRun: true });
      if (totals.accounts > 0 || input.keepExisting) {
        setPreview({ ...totals, of: current });
        return 'unsaved';
      }
    }
    await sendChange(input);
    await onChange();
    onClose();
    showToast(t('common.saved'));
  }

  const firstStep = input.keepExisting ? t('common.continue') : t('common.save');
  return (
    <Dialog title={title} onClose={onClose}>
      <Form submit={shown ? t('common.confirm') : firstStep} kind={shown?.accounts ? 'danger' : 'main'} onSubmit={submit}>
        {children}
        {shown && (
          <div class="mod-hint mod-card" role="status">
            <dl class="federation-facts">
              {input.keepExisting && <Fact name={t('domains.newRules')} value={shown.changes} />}
              <Fact name={t('domains.restricted')} value={shown.accounts} />
              <Fact name={t('domains.incomingFollows')} value={shown.incomingFollows} />
              <Fact name={t('domains.outgoingFollows')} value={shown.outgoingFollows} />
            </dl>
            <p>{t('domains.reversible')}</p>
          </div>
        )}
      </Form>
    </Dialog>
  );
}
