import { signal } from '@preact/signals';

// The part of the protection of unsaved changes that the first load needs. The rest is in `ui/unsaved-changes.tsx`, and loads with the forms.

type Guard = (proceed: () => void, within: Node) => boolean;

let guard: Guard | undefined;

export function setDiscardGuard(next: Guard): void {
  guard = next;
}

/**
 * Call this before an action that removes forms. If a form in `within` has unsaved changes, it returns true, asks the user, and calls
 * `proceed` if they agree to discard the changes. Otherwise it returns false, and the caller proceeds.
 */
export function asksBeforeDiscarding(proceed: () => void, within: Node = document): boolean {
  return guard?.(proceed, within) ?? false;
}

/** Text from forms that disappeared before the user could save or discard it. It is kept only in memory. */
export const rescuedTexts = signal<readonly string[]>([]);
