import { useId } from 'preact/hooks';
import { t } from '../base/texts.ts';

interface NumberFieldProps {
  readonly name: string;
  readonly label: string;
  readonly max: number;
  /** Without it, the field is optional. */
  readonly defaultValue?: number;
  readonly placeholder?: string;
}

/** A field for a whole number from 1 to `max`, which shows that range. */
export function NumberField({ label, ...attributes }: NumberFieldProps) {
  const id = useId();
  const isRequired = attributes.defaultValue !== undefined;
  return (
    <div class="field">
      <label for={id}>{label}</label>
      <input class="input" id={id} type="number" min={1} required={isRequired} aria-describedby={`${id}-range`} {...attributes} />
      <small id={`${id}-range`}>{t('form.range', { max: attributes.max })}</small>
    </div>
  );
}
