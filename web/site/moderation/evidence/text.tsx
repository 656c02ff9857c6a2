import { t } from '../../../base/texts.ts';
import { formLimits } from '../../../ui/form-limits.ts';
import './moderation.css';

export function Handle({ of }: { readonly of: string }) {
  return (
    <bdi dir="ltr" translate={false}>
      @{of}
    </bdi>
  );
}

/** The name of a deleted channel may have been erased. */
export function ChannelName({ name }: { readonly name: string }) {
  return <bdi>{name || t('channelCases.channel')}</bdi>;
}

export function PlainText({ text }: { readonly text: string }) {
  return text === '' ? null : (
    <p class="mod-text" dir="auto">
      {text}
    </p>
  );
}

export function MessageField({
  label,
  hint,
  required = false,
}: {
  readonly label: string;
  readonly hint?: string;
  readonly required?: boolean;
}) {
  return (
    <label class="field">
      <span>{label}</span>
      <textarea
        class="input"
        name="words"
        data-length-max={formLimits.moderationWordsGraphemesMax}
        dir="auto"
        rows={2}
        required={required}
      />
      {hint && <small>{hint}</small>}
    </label>
  );
}
