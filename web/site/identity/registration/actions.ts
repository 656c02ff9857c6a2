import { showToast } from '../../../ui/toast.tsx';

/** Shows the outcome as a toast. It reloads after an error too, because another moderator may have acted first. */
export function reportOutcome(change: Promise<unknown>, success: string, onChange: () => void): void {
  void change
    .then(
      () => showToast(success),
      (error: Error) => showToast(error.message),
    )
    .then(onChange);
}
