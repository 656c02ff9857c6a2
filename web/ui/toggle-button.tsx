import { useRef, useState } from 'preact/hooks';
import type { ApiError } from '../base/api.ts';
import { t } from '../base/texts.ts';
import { showToast } from './toast.tsx';

export interface ToggleProps {
  readonly name: string;
  /** The initial state. */
  readonly isOn: boolean;
  readonly change: (wanted: boolean) => Promise<unknown>;
}

/** The button stays in place, so that a second press undoes the first. */
export function ToggleButton({ name, isOn: wasOn, on, off, change }: ToggleProps & { readonly on: string; readonly off: string }) {
  const [isOn, setOn] = useState(wasOn);
  const isBusy = useRef(false);
  const press = async () => {
    if (isBusy.current) return;
    isBusy.current = true;
    await change(!isOn).then(
      () => setOn(!isOn),
      (error: ApiError) => showToast(error.message),
    );
    isBusy.current = false;
  };
  const action = isOn ? on : off;
  return (
    <button
      type="button"
      class={`button small${isOn ? '' : ' main'}`}
      aria-label={t('common.actionOn', { action, name })}
      onClick={() => void press()}
    >
      {action}
    </button>
  );
}
