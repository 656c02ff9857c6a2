import { useEffect } from 'preact/hooks';
import { t } from '../../../base/texts.ts';
import { Spinner } from '../../../ui/spinner.tsx';
import { showToast } from '../../../ui/toast.tsx';
import { mutateOnce } from '../../model/mutate.ts';
import { useHistoryState } from '../../navigation/use-history-state.ts';
import { makeRecoveryCodeMutation } from '../accounts/operations.generated.ts';
import { CodeCard } from '../accounts/recovery-code.tsx';
import { goToStep } from './progress.ts';
import { Step } from './step.tsx';

/** Replacing the history entry also discards the code. */
const next = () => goToStep('site', { replace: true });

export function RecoveryStep() {
  // A phone may reload the page while the user is in their password manager. A new code would invalidate the one that they saved.
  const [code, setCode] = useHistoryState<string | null>('recoveryCode', null);
  const create = async () => {
    try {
      setCode((await mutateOnce(makeRecoveryCodeMutation)).code);
    } catch {
      showToast(t('setup.noRecoveryCode'));
      next();
    }
  };
  useEffect(() => {
    if (code === null) void create();
  }, []);
  return (
    <Step number={1} title={t('setup.title')}>
      {code === null ? <Spinner /> : <CodeCard code={code} onSaved={next} />}
    </Step>
  );
}
