import { useState } from 'preact/hooks';
import { t } from '../../../../base/texts.ts';
import { siteUrl } from '../../../../base/urls.ts';
import { mutate } from '../../../model/mutate.ts';
import { viewer } from '../../../model/viewer.ts';
import { joinChannelMutation } from '../operations.generated.ts';
import { showError } from '../state.ts';
import { ChannelImage } from '../summary.tsx';
import { dismissedBy, suggestedChannels, type SuggestedChannel } from './suggestions.ts';
import './suggested-channels.css';

const shownMax = 3;

/** Offers a newcomer the largest open channels. `onJoin` lets Home show their posts. */
export function SuggestedChannels({ onJoin }: { readonly onJoin: () => void }) {
  const shown = suggestedChannels.value.toSorted((a, b) => (b.memberCount ?? 0) - (a.memberCount ?? 0)).slice(0, shownMax);
  const dismiss = () => {
    dismissedBy.value = viewer.peek()?.id ?? '';
    suggestedChannels.value = [];
  };
  return (
    <section class="suggested-channels">
      <h2>{t('defaultChannels.suggestions')}</h2>
      {shown.map((channel) => (
        <Row key={channel.id} {...channel} onJoin={onJoin} />
      ))}
      <div class="channel-buttons">
        <a class="button small" href={siteUrl('/channels')}>
          {t('defaultChannels.seeAll')}
        </a>
        <button class="button small" type="button" onClick={dismiss}>
          {t('common.notNow')}
        </button>
      </div>
    </section>
  );
}

function Row({ id, name, description, picture, onJoin }: SuggestedChannel & { readonly onJoin: () => void }) {
  const [hasJoined, setJoined] = useState(false);
  const join = async () => {
    await mutate(joinChannelMutation, { id });
    setJoined(true);
    onJoin();
  };
  return (
    <div class="suggested-channel">
      <a href={siteUrl(`/channels/${id}`)}>
        <ChannelImage id={id} source={picture?.previewUrl} />
        <div>
          <b>
            <bdi>{name}</bdi>
          </b>
          <p class="channel-excerpt">
            <bdi>{description}</bdi>
          </p>
        </div>
      </a>
      {hasJoined ? (
        <span role="status">{t('channels.member')}</span>
      ) : (
        <button
          class="button small main"
          type="button"
          aria-label={t('common.actionOn', { action: t('channels.join'), name })}
          onClick={() => void join().catch(showError)}
        >
          {t('channels.join')}
        </button>
      )}
    </div>
  );
}
