import { say } from '../../../ui/toast.tsx';

/** The lists are read again after a refusal too: another moderator may have been faster. */
export function tell(change: Promise<unknown>, success: string, onChange: () => void): void {
  void change
    .then(
      () => say(success),
      (error: Error) => say(error.message),
    )
    .then(onChange);
}
