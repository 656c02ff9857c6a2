import { useId, useState } from 'preact/hooks';
import type { ApiError } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { showToast } from '../../../ui/toast.tsx';
import { Query } from '../../components/query.tsx';
import { mutateOnce } from '../../model/mutate.ts';
import { handleChangesSettingQuery, setHandleChangesMutation } from './handle-changes.generated.ts';

/** Whether members can change their own handles. Each change is saved at once. */
export function HandleChangesSetting() {
  const hintId = useId();
  const [chosen, setChosen] = useState<boolean>();
  const change = (allowed: boolean) => {
    setChosen(allowed);
    mutateOnce(setHandleChangesMutation, { allowed }).catch(({ message }: ApiError) => {
      setChosen(!allowed);
      showToast(message);
    });
  };
  return (
    <Query query={handleChangesSettingQuery}>
      {({ about }) => (
        <div>
          <label class="check">
            <input
              type="checkbox"
              checked={chosen ?? about.handleChanges}
              aria-describedby={hintId}
              onChange={(event) => change(event.currentTarget.checked)}
            />
            {t('handles.allowChanges')}
          </label>
          <small id={hintId}>{t('handles.allowChangesHint')}</small>
        </div>
      )}
    </Query>
  );
}
