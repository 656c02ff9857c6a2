import { useId, useState } from 'preact/hooks';
import { t } from '../../../base/texts.ts';
import { Query } from '../../components/query.tsx';
import { mutate } from '../../model/mutate.ts';
import { followsTagQuery, followTagMutation, unfollowTagMutation } from './operations.generated.ts';
import { showToast } from '../../../ui/toast.tsx';

const everyone = { tag: '*' };

export function FollowEveryoneSetting() {
  const [chosen, setChosen] = useState<boolean>();
  const hintId = useId();
  const change = (isOn: boolean) => {
    setChosen(isOn);
    mutate(isOn ? followTagMutation : unfollowTagMutation, everyone).catch(({ message }: Error) => {
      setChosen(!isOn);
      showToast(message);
    });
  };
  return (
    <section>
      <h2>{t('nav.home')}</h2>
      <Query query={followsTagQuery} variables={everyone}>
        {({ followsTag }) => (
          <div>
            <label class="check">
              <input
                type="checkbox"
                checked={chosen ?? followsTag}
                aria-describedby={hintId}
                onChange={(event) => change(event.currentTarget.checked)}
              />
              {t('community.followEveryone')}
            </label>
            <small id={hintId}>{t('community.followEveryoneHint')}</small>
          </div>
        )}
      </Query>
    </section>
  );
}
