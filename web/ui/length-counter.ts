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
  const length = input.value.length < max * shownFrom ? 0 : lengthOf(input);
  field.dataset['length'] = length < max * shownFrom ? '' : `${number.format(length)}/${number.format(max)}`;
  field.classList.toggle('is-too-long', length > max);
}

/** Returns the first field whose text exceeds its `data-length-max`. */
export const findTooLong = (form: HTMLFormElement): HTMLInputElement | undefined =>
  [...form.querySelectorAll<HTMLInputElement>('[data-length-max]:enabled')].find(
    (input) => lengthOf(input) > Number(input.dataset['lengthMax']),
  );

const lengthOf = ({ value }: HTMLInputElement): number => [...new Intl.Segmenter().segment(value.trim())].length;

export function hideLengths(form: HTMLFormElement): void {
  for (const field of form.querySelectorAll<HTMLElement>('[data-length]')) field.dataset['length'] = '';
}
