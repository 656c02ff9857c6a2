import { showToast } from '../../../ui/toast.tsx';

/** The lists are read again after a refusal too: another moderator may have been faster. */
export function reportOutcome(change: Promise<unknown>, success: string, onChange: () => void): void {
  void change
    .then(
      () => showToast(success),
      (error: Error) => showToast(error.message),
    )
    .then(onChange);
}
