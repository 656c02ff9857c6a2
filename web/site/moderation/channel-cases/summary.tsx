import { t } from '../../../base/texts.ts';
import { siteUrl } from '../../../base/urls.ts';
import { Time } from '../../../ui/time.tsx';
import { accessNames, ChannelImage } from '../../content/channels/summary.tsx';
import { channelCasePath } from '../../identity/roles/role.ts';
import { ChannelName, PlainText } from '../evidence/text.tsx';
import type { QueuedChannel } from './operations.generated.ts';

export function ChannelSummary({ id, name, picture, access, status, profiles }: QueuedChannel) {
  return (
    <div class="mod-user">
      <ChannelImage id={id} source={picture?.url} />
      <p>
        <b>
          <ChannelName name={name || (profiles[0]?.name ?? '')} />
        </b>
        <span>{accessNames[access]}</span>
        {status !== 'ACTIVE' && (
          <span class="mod-tag severe">{status === 'DELETED' ? t('channelCases.deleted') : t('channelCases.suspended')}</span>
        )}
      </p>
    </div>
  );
}

/** A channel's entry in the queue. */
export function ChannelCaseCard(found: QueuedChannel) {
  const [first] = found.reports;
  return (
    <a class="card mod-card" href={siteUrl(channelCasePath(found.id))}>
      <ChannelSummary {...found} />
      <p class="mod-meta">
        <span class="mod-tag">{t('moderation.reportCount', { count: found.reports.length })}</span>
        <span class="mod-tag">{t('channelCases.channel')}</span>
        {first && <Time at={first.at} />}
      </p>
      <PlainText text={first?.reason ?? ''} />
    </a>
  );
}
