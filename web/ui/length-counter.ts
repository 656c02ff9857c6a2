import { locale } from '../base/texts.ts';

/** The share of the limit from which a field shows its length. */
const shownFrom = 0.8;

const number = new Intl.NumberFormat(locale);

/**
 * Shows the length below a field with `data-length-max` as it nears that limit. `maxlength` would cut a pasted text short without saying so.
 */
export function showLength(input: HTMLInputElement): void {
  const max = Number(input.dataset['lengthMax']);
  const field = input.closest<HTMLElement>('.field');
  if (!max || !field) return;
  const length = input.value.length < max * shownFrom ? 0 : [...new Intl.Segmenter().segment(input.value.trim())].length;
  field.dataset['length'] = length < max * shownFrom ? '' : `${number.format(length)}/${number.format(max)}`;
  field.classList.toggle('is-too-long', length > max);
}

export function hideLengths(form: HTMLFormElement): void {
  for (const field of form.querySelectorAll<HTMLElement>('[data-length]')) field.dataset['length'] = '';
}
