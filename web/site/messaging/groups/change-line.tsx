import { t } from '../../../base/texts.ts';
import { Icon } from '../../../ui/icon.tsx';
import { openReportDialog } from '../../model/report-target.ts';
import { isViewer } from '../../model/viewer.ts';
import { formatMembers, isolate } from '../direct-messages/members.tsx';
import type { Message } from '../direct-messages/operations.generated.ts';

export function ChangeLine({ message, onDelete }: { readonly message: Message; readonly onDelete: () => void }) {
  const { id, sender, change } = message;
  const isOwn = isViewer(sender.handle);
  const label = isOwn ? t('groups.deleteName') : t('groups.reportName');
  const onReport = () => openReportDialog({ messageId: id, author: sender.handle }, label);
  return (
    <p class="chat-line" tabIndex={-1}>
      <span>{describeChange(message)}</span>
      {change?.name && (
        <button class="round-button" type="button" aria-label={label} title={label} onClick={isOwn ? onDelete : onReport}>
          <Icon name={isOwn ? 'trash' : 'flag'} />
        </button>
      )}
    </p>
  );
}

export const isChangeLine = ({ change, removal }: Pick<Message, 'change' | 'removal'>): boolean => Boolean(change ?? removal);

/** Returns the message's own text if it is not a change, or one of an unknown kind. */
export function describeChange({ sender, change, removal, text }: Pick<Message, 'sender' | 'change' | 'removal' | 'text'>): string {
  const name = isolate(sender.name);
  if (removal) return t('groups.removed', { name, member: isolate(removal.member?.name ?? formatMembers([], 1)) });
  if (change?.kind === 'ADD') return t('groups.added', { name, names: isolate(formatMembers(change.added, change.unavailableCount)) });
  if (change?.kind === 'LEAVE') return t('groups.left', { name });
  if (change?.kind !== 'RENAME') return text;
  return change.name === null ? t('groups.nameRemoved', { name }) : t('groups.renamed', { name, title: isolate(change.name) });
}
