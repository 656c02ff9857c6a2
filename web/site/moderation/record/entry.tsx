import type { ComponentChildren } from 'preact';
import { headlineOf } from '../../../../src/i18n/moderation.ts';
import { siteUrl } from '../../../base/urls.ts';
import { rich, t } from '../../../base/texts.ts';
import { fullTime, Time } from '../../../ui/time.tsx';
import { isViewer } from '../../model/viewer.ts';
import { casePath } from '../../identity/roles/role.ts';
import { Handle, PlainText } from '../evidence/text.tsx';
import { PostEvidence } from '../evidence/evidence.tsx';
import type { Entry } from './operations.generated.ts';

interface EntryProps {
  readonly entry: Entry;
  /** The moderation log (`record`) names the affected user. The account status page (`standing`) does not name the moderator. */
  readonly where: 'record' | 'case' | 'standing';
  readonly children?: ComponentChildren;
}

const appealStates = { OPEN: 'appeals.open', GRANTED: 'appeals.approved', DECLINED: 'appeals.rejected' } as const;

export function RecordEntry({ entry, where, children }: EntryProps) {
  const { kind, handle, by, rule, until, post, appeal } = entry;
  const showsModerator = where !== 'standing' && (by !== null || !isViewer(handle)) && kind !== 'APPEAL' && kind !== 'ENDED';
  return (
    <article class="card mod-card">
      <header>
        <b>{headlineOf(entry, t)}</b>
        <p class="mod-meta">
          {where === 'record' && handle !== by && (
            <a href={siteUrl(isViewer(handle) ? '/standing' : casePath(handle))}>
              <Handle of={handle} />
            </a>
          )}
          {showsModerator && <span>{by ? rich('common.by', { name: <Handle of={by} /> }) : t('moderationLog.viaCommandLine')}</span>}
          <Time at={entry.at} />
          {appeal && <span class="mod-tag">{t(appealStates[appeal])}</span>}
        </p>
      </header>
      {rule && <p>{rich('moderationLog.rule', { rule: <bdi>{rule}</bdi> })}</p>}
      <PlainText text={entry.words} />
      {entry.people !== null && <p>{t('moderationLog.people', { count: entry.people })}</p>}
      {until && <p class="mod-meta">{t('common.until', { time: fullTime(until) })}</p>}
      {post && <PostEvidence post={post} />}
      {children}
    </article>
  );
}
