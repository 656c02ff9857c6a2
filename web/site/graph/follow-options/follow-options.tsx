import type { ApiError } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { showToast } from '../../../ui/toast.tsx';
import { Icon } from '../../../ui/icon.tsx';
import { mutate } from '../../model/mutate.ts';
import { cachedUser, idOfShown } from '../../model/users.ts';
import { clearViewCache } from '../../navigation/view-cache.ts';
import { setFollowOptionsMutation } from './operations.generated.ts';

const confirmations = {
  notify: { on: 'followOptions.notifyOn', off: 'followOptions.notifyOff' },
  hideReposts: { on: 'followOptions.repostsHidden', off: 'followOptions.repostsShown' },
} as const;

export async function setFollowOption(handle: string, option: keyof typeof confirmations, isOn: boolean): Promise<void> {
  try {
    const { user } = await mutate(setFollowOptionsMutation, { handle: idOfShown(handle), [option]: isOn });
    const cached = cachedUser(handle);
    if (user) cached.value = { ...cached.peek()!, ...user };
    clearViewCache();
    showToast(t(confirmations[option][isOn ? 'on' : 'off']));
  } catch (error) {
    showToast((error as ApiError).message);
  }
}

/** The bell on the profile of a followed user. */
export function NotifyButton({ handle, isOn }: { readonly handle: string; readonly isOn: boolean }) {
  const label = t('followOptions.notify');
  return (
    <button
      class={isOn ? 'button small main' : 'button small'}
      type="button"
      aria-label={label}
      title={label}
      aria-pressed={isOn}
      onClick={() => void setFollowOption(handle, 'notify', !isOn)}
    >
      <Icon name="bell" />
    </button>
  );
}
