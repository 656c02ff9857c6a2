import { useState } from 'preact/hooks';
import type { ApiError } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { showToast } from '../../../ui/toast.tsx';
import { Query } from '../../components/query.tsx';
import { mutateOnce } from '../../model/mutate.ts';
import { channelCreatorsSettingQuery, setChannelCreatorsMutation, type ChannelCreators } from './channel-creators.generated.ts';

const choices = Object.entries({
  EVERYONE: t('channels.creatorsEveryone'),
  STAFF: t('channels.creatorsStaff'),
  NOBODY: t('channels.creatorsNobody'),
} satisfies Record<ChannelCreators, string>);

/** Loads the setting, and saves each change at once. */
export function ChannelCreatorsSetting() {
  const [chosen, setChosen] = useState<ChannelCreators>();
  const change = (creators: ChannelCreators) => {
    setChosen(creators);
    mutateOnce(setChannelCreatorsMutation, { creators }).then(
      () => showToast(t('common.saved')),
      ({ message }: ApiError) => {
        setChosen(chosen);
        showToast(message);
      },
    );
  };
  return (
    <Query query={channelCreatorsSettingQuery}>
      {({ about }) => (
        <label class="field">
          <span>{t('channels.creators')}</span>
          <select
            class="input"
            value={chosen ?? about.channelCreators}
            onChange={(event) => change(event.currentTarget.value as ChannelCreators)}
          >
            {choices.map(([value, text]) => (
              <option key={value} value={value}>
                {text}
              </option>
            ))}
          </select>
        </label>
      )}
    </Query>
  );
}
