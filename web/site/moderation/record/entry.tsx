import type { ComponentChildren } from 'preact';
import { headlineOf } from '../../../../src/i18n/moderation.ts';
import { siteUrl } from '../../../base/urls.ts';
import { rich, t } from '../../../base/texts.ts';
import { fullTime, Time } from '../../../ui/time.tsx';
import { isViewer } from '../../model/viewer.ts';
import { casePath, channelCasePath } from '../../identity/roles/role.ts';
import { ChannelName, Handle, PlainText } from '../evidence/text.tsx';
import { PostEvidence } from '../evidence/evidence.tsx';
import type { Entry } from './operations.generated.ts';
import { RemovalActions } from '../../content/removals/actions.tsx';

interface EntryProps {
  readonly entry: Entry;
  /** The moderation log (`record`) names the affected user. The account status page (`standing`) does not name the moderator. */
  readonly where: 'record' | 'case' | 'standing';
  readonly children?: ComponentChildren;
}

const appealStates = { OPEN: 'appeals.open', GRANTED: 'appeals.approved', DECLINED: 'appeals.rejected' } as const;

export function RecordEntry({ entry, where, children }: EntryProps) {
  const { kind, handle, by, byServerKey, rule, until, post, appeal, channel } = entry;
  // A channel's entry names no moderator if a server key suspended it, or if the viewer manages the channel.
  const isFromCommandLine = !channel && !isViewer(handle);
  const showsModerator = where !== 'standing' && (by !== null || byServerKey || isFromCommandLine) && kind !== 'APPEAL' && kind !== 'ENDED';
  const source = t(byServerKey ? 'moderationLog.viaServerKey' : 'moderationLog.viaCommandLine');
  return (
    <article class="card mod-card">
      <header>
        <b>{headlineOf(entry, t)}</b>
        <p class="mod-meta">
          {channel && where !== 'case' && (
            <a href={siteUrl(where === 'record' ? channelCasePath(channel.id) : `/channels/${channel.id}`)}>
              <ChannelName name={channel.name} />
            </a>
          )}
          {where === 'record' && !channel && handle !== by && (
            <a href={siteUrl(isViewer(handle) ? '/standing' : casePath(entry.userId!))}>
              <Handle of={handle} />
            </a>
          )}
          {showsModerator && <span>{by ? rich('common.by', { name: <Handle of={by} /> }) : source}</span>}
          <Time at={entry.at} />
          {appeal && <span class="mod-tag">{t(appealStates[appeal])}</span>}
        </p>
      </header>
      {channel?.manager && (
        <p>
          {rich(channel.measures.includes('TRANSFER_OWNERSHIP') ? 'channelCases.newOwnerIs' : 'channelCases.newManagerIs', {
            name: <Handle of={channel.manager} />,
          })}
        </p>
      )}
      {rule && <p>{rich('moderationLog.rule', { rule: <bdi>{rule}</bdi> })}</p>}
      <PlainText text={entry.words} />
      {entry.people !== null && <p>{t('moderationLog.people', { count: entry.people })}</p>}
      {until && <p class="mod-meta">{t('common.until', { time: fullTime(until) })}</p>}
      {post && <PostEvidence post={post} />}
      {children}
    </article>
  );
}

/** The actions for the post that a decision removed. */
export function RemovalOf({ entry: { measures, post } }: Pick<EntryProps, 'entry'>) {
  return post?.removed && measures.includes('DELETE') ? <RemovalActions removal={post.removed} /> : null;
}
