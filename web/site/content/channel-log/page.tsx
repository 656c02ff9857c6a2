import { useMemo, useState } from 'preact/hooks';
import { t } from '../../../base/texts.ts';
import { Empty } from '../../components/empty.tsx';
import { PageHeader } from '../../components/page-header.tsx';
import { PagedList } from '../../components/paged-list.tsx';
import { createPaged } from '../../model/pagination.ts';
import type { ChannelProps } from '../channels/state.ts';
import { restorations } from '../removals/restore.ts';
import { LogRow } from './entry.tsx';
import { channelLogQuery, type LogEntry } from './operations.generated.ts';
import { RevertDialog, RevertProgress } from './revert.tsx';

const irreversible = new Set<LogEntry['action']>([
  'OWNER_CHANGED',
  'ACTIONS_REVERTED',
  'LINK_CREATED',
  'LINK_REVOKED',
  'REQUEST_DECLINED',
  'INVITATION_WITHDRAWN',
]);

/** A revert also leaves alone what managers did to their own role. */
const isRevertible = ({ action, actorId, user, isReverted }: LogEntry): boolean =>
  actorId !== null && !isReverted && !irreversible.has(action) && (action.startsWith('POST_') || user?.id !== actorId);

/** Shows a channel's managers who did what. The owner can undo another manager's actions here. */
export function ChannelLog(props: ChannelProps) {
  const { id, name, owner, viewerIsOwner } = props.channel;
  const list = useMemo(() => createPaged(channelLogQuery, { id }, ({ node }) => node), []);
  const [chosen, choose] = useState<LogEntry>();
  const showChanges = async (position?: string) => {
    restorations.value += 1;
    await Promise.all([list.reload(position), props.reload()]);
  };
  const renderItem = (entry: LogEntry) => (
    <LogRow key={entry.id} entry={entry}>
      {entry.revert && <RevertProgress key={entry.revert.isFinished} channelId={id} revert={entry.revert} onFinished={showChanges} />}
      {viewerIsOwner && entry.actorId !== owner?.id && isRevertible(entry) && (
        <div>
          <button class="button small" type="button" onClick={() => choose(entry)}>
            {t('channelLog.revertStart')}
          </button>
        </div>
      )}
    </LogRow>
  );
  return (
    <>
      <PageHeader title={t('channelLog.title')} hasBack parentPath={`/channels/${id}`} />
      <p class="channel-intro">{t('channelLog.intro', { name })}</p>
      <PagedList
        label={t('channelLog.title')}
        list={list}
        keyOf={(entry) => entry.id}
        renderItem={renderItem}
        empty={<Empty title={t('common.empty')} />}
      />
      {chosen && (
        <RevertDialog
          {...props}
          entry={chosen}
          onStarted={(position) => showChanges(position).then(() => scrollTo(0, 0))}
          onClose={() => choose(undefined)}
        />
      )}
    </>
  );
}
