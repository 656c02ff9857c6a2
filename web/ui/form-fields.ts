// Reads a form's content from the DOM, so that the same code serves controlled, uncontrolled and future fields.

/** Credentials are never read, also while a password is revealed. `data-unguarded` marks fields that need no protection. */
const unguarded = '[type=password], [autocomplete$=password], [autocomplete=username], [readonly], [data-unguarded], [data-unguarded] *';

export const isGuarded = (field: Element): boolean => !field.matches(unguarded);

/** Returns a string that changes whenever the user changes the form. A chosen file is represented by its preview. */
export function snapshotOf(form: HTMLFormElement): string {
  const fields = [...form.querySelectorAll<HTMLInputElement>('input, textarea, select, img[src^="blob:"]')].filter(isGuarded);
  return JSON.stringify(fields.map(({ value, checked, src }) => [value, checked, src]));
}

export function textsOf(form: HTMLFormElement): string[] {
  return [...form.querySelectorAll<HTMLInputElement>('input, textarea')]
    .filter((field) => isGuarded(field) && ['text', 'textarea', 'email', 'url'].includes(field.type) && field.value.trim() !== '')
    .map(({ value }) => value);
}
