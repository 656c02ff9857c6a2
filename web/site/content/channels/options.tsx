import { useState } from 'preact/hooks';
import { t } from '../../../base/texts.ts';
import { setChannelOptionsMutation } from './operations.generated.ts';
import { showError, type ChannelProps } from './state.ts';

const labels = { notify: t('channels.notify'), hideFromHome: t('channels.hideFromHome') };

/** A member's private options for a channel. */
export function Options(props: ChannelProps) {
  return (
    <div class="channel-options">
      <Option name="notify" {...props} />
      <Option name="hideFromHome" {...props} />
    </div>
  );
}

function Option({ name, channel: { id, viewerOptions }, change }: ChannelProps & { readonly name: keyof typeof labels }) {
  const [saving, setSaving] = useState<boolean>();
  const save = async (isOn: boolean) => {
    setSaving(isOn);
    await change(setChannelOptionsMutation, { id, [name]: isOn }).catch(showError);
    setSaving(undefined);
  };
  return (
    <label class="check">
      <input type="checkbox" checked={saving ?? viewerOptions?.[name]} onChange={(event) => void save(event.currentTarget.checked)} />
      {labels[name]}
    </label>
  );
}
