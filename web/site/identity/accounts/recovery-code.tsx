import { execute } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { newCode } from './new-recovery-code.ts';
import { CopyableSecret } from './login-controls.tsx';
import { needsRecoveryCodeQuery, makeRecoveryCodeMutation } from './operations.generated.ts';
import { mutateOnce } from '../../model/mutate.ts';

/** Creates and shows a recovery code after sign-up, or after the previous code was used. */
export async function offerRecoveryCode(): Promise<void> {
  try {
    newCode.value = (await mutateOnce(makeRecoveryCodeMutation)).code;
  } catch {
    // The user can still create a code in Settings.
  }
}

/** Called after a login. Users who joined by approval received no code at sign-up. */
export async function offerMissingRecoveryCode(): Promise<void> {
  const data = await execute(needsRecoveryCodeQuery).catch(() => undefined);
  if (data?.waysIn.needsRecoveryCode) await offerRecoveryCode();
}

export function CodeCard({ code, onSaved }: { readonly code: string; readonly onSaved: () => void }) {
  return (
    <section class="card code-card" aria-label={t('recoveryCode.yours')}>
      <h2>{t('recoveryCode.yours')}</h2>
      <p>{t('recoveryCode.hint')}</p>
      <CopyableSecret text={code} />
      <button class="button main" type="button" onClick={onSaved}>
        {t('recoveryCode.saved')}
      </button>
    </section>
  );
}
