import { useId, useState } from 'preact/hooks';
import type { ApiError } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { showToast } from '../../../ui/toast.tsx';
import { Query } from '../../components/query.tsx';
import { mutateOnce } from '../../model/mutate.ts';
import { linkPreviewsSettingQuery, setLinkPreviewsMutation } from './link-previews.generated.ts';

interface FieldProps {
  readonly checked: boolean;
  readonly onChange: (enabled: boolean) => void;
}

/** The checkbox and its explanation, for a form that calls `saveLinkPreviews` itself. */
export function LinkPreviewsField({ checked, onChange }: FieldProps) {
  const hintId = useId();
  return (
    <div>
      <label class="check">
        <input type="checkbox" checked={checked} aria-describedby={hintId} onChange={(event) => onChange(event.currentTarget.checked)} />
        {t('linkPreviews.enable')}
      </label>
      <small id={hintId}>{t('linkPreviews.enableHint')}</small>
    </div>
  );
}

export async function saveLinkPreviews(enabled: boolean): Promise<void> {
  await mutateOnce(setLinkPreviewsMutation, { enabled });
}

/** Loads the setting, and saves each change at once. */
export function LinkPreviewsSetting() {
  const [chosen, setChosen] = useState<boolean>();
  const change = (enabled: boolean) => {
    setChosen(enabled);
    saveLinkPreviews(enabled).catch(({ message }: ApiError) => {
      setChosen(!enabled);
      showToast(message);
    });
  };
  return (
    <Query query={linkPreviewsSettingQuery}>
      {({ about }) => <LinkPreviewsField checked={chosen ?? about.linkPreviews} onChange={change} />}
    </Query>
  );
}
