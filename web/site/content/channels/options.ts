import { useState } from 'preact/hooks';
import { t } from '../../../base/texts.ts';
import type { MenuItem } from '../../../ui/menu.tsx';
import { setChannelOptionsMutation } from './operations.generated.ts';
import { showError, type ChannelProps } from './state.ts';

const options = {
  notify: { icon: 'bell', text: t('channels.notify') },
  hideFromHome: { icon: 'quiet', text: t('channels.hideFromHome') },
} as const;

/** The menu item for one of a member's private options. */
export function useOptionItem(name: keyof typeof options, { channel: { id, viewerOptions }, change }: ChannelProps): MenuItem {
  const [saving, setSaving] = useState<boolean>();
  const isChecked = saving ?? viewerOptions?.[name] ?? false;
  const toggle = async () => {
    setSaving(!isChecked);
    await change(setChannelOptionsMutation, { id, [name]: !isChecked }).catch(showError);
    setSaving(undefined);
  };
  return { ...options[name], isChecked, run: () => void toggle() };
}
