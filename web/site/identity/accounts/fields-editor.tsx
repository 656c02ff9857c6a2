import { useLayoutEffect, useRef } from 'preact/hooks';
import { t } from '../../../base/texts.ts';
import { Icon } from '../../../ui/icon.tsx';
import type { Profile } from '../../model/fragments.generated.ts';

/** The server's `profileFieldsMax`. */
const fieldsMax = 4;

type Fields = Profile['fields'];

export function FieldsEditor({ fields, onChange }: { readonly fields: Fields; readonly onChange: (fields: Fields) => void }) {
  const group = useRef<HTMLFieldSetElement>(null);
  const count = useRef(fields.length);
  // The button that had the focus may be gone.
  useLayoutEffect(() => {
    const selector = fields.length > count.current ? ':scope > div:last-of-type input' : ':scope > button';
    if (fields.length !== count.current) group.current?.querySelector<HTMLElement>(selector)?.focus();
    count.current = fields.length;
  }, [fields.length]);
  const input = (index: number, part: 'name' | 'value', label: string) => (
    <input
      class="input"
      dir={fields[index]![part] ? 'auto' : undefined}
      autocomplete="off"
      aria-label={label}
      placeholder={label}
      value={fields[index]![part]}
      onInput={(event) => onChange(fields.with(index, { ...fields[index]!, [part]: event.currentTarget.value }))}
    />
  );
  return (
    <fieldset class="fields-editor" ref={group}>
      <legend>{t('profileFields.title')}</legend>
      <small>{t('profileFields.hint')}</small>
      {fields.map((_, index) => (
        <div key={index}>
          {input(index, 'name', t('profileFields.label'))}
          {input(index, 'value', t('profileFields.content'))}
          <button
            class="round-button"
            type="button"
            aria-label={t('profileFields.remove')}
            onClick={() => onChange(fields.toSpliced(index, 1))}
          >
            <Icon name="close" />
          </button>
        </div>
      ))}
      {fields.length < fieldsMax && (
        <button class="button small" type="button" onClick={() => onChange([...fields, { name: '', value: '' }])}>
          {t('profileFields.add')}
        </button>
      )}
    </fieldset>
  );
}
