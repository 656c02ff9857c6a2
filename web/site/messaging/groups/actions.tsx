import { t } from '../../../base/texts.ts';
import { Dialog } from '../../../ui/dialog.tsx';
import { Form } from '../../../ui/form.tsx';
import type { MenuItem } from '../../../ui/menu.tsx';
import { mutate } from '../../model/mutate.ts';
import { openReportDialog } from '../../model/report-target.ts';
import { isViewer } from '../../model/viewer.ts';
import { handlesOf } from '../direct-messages/members.tsx';
import type { Conversation } from '../direct-messages/operations.generated.ts';
import { Recipients, othersMax } from '../direct-messages/recipients.tsx';
import { addGroupMembersMutation, leaveGroupMutation, renameGroupMutation, removeGroupMemberMutation } from './operations.generated.ts';
import { UserHandle } from '../../components/user-handle.tsx';
import { formLimits } from '../../../ui/form-limits.ts';
import { idOfShown } from '../../model/users.ts';

export type GroupAction = 'rename' | 'add' | 'remove' | 'leave';

export function groupMenuItems({ group, others, viewerOwnsGroup }: Conversation, open: (action: GroupAction) => void): MenuItem[] {
  if (group === null) return [];
  const { nameMessageId: messageId, namedBy, viewerHasLeft } = group;
  const items: MenuItem[] = [];
  const remove: MenuItem = { icon: 'close', text: t('groups.remove'), run: () => open('remove') };
  if (!viewerHasLeft)
    items.push(
      { icon: 'feather', text: t('groups.rename'), run: () => open('rename') },
      { icon: 'flock', text: t('groups.add'), run: () => open('add') },
      ...(viewerOwnsGroup && others.length > 0 ? [remove] : []),
      { icon: 'leave', text: t('groups.leave'), run: () => open('leave') },
    );
  if (messageId && namedBy && !isViewer(namedBy.handle)) {
    const text = t('groups.reportName');
    items.push({ icon: 'flag', text, run: () => openReportDialog({ messageId, author: namedBy.handle }, text) });
  }
  return items;
}

interface GroupDialogProps {
  readonly action: GroupAction;
  readonly details: Conversation;
  readonly onChanged: () => void;
  readonly onClose: () => void;
}

export function GroupDialog({ action, details, onChanged, onClose }: GroupDialogProps) {
  const { id, group } = details;
  const remoteHint = details.others.some(({ remote }) => remote) && <p>{t('groups.remoteHint')}</p>;
  const finish = () => {
    onChanged();
    onClose();
  };
  if (action === 'add')
    return (
      <Recipients
        title={t('groups.add')}
        hint={t('groups.addHint', { max: othersMax + 1 })}
        submit={t('common.add')}
        members={handlesOf(details)}
        onSubmit={(handles) => mutate(addGroupMembersMutation, { id, handles: handles.map(idOfShown) }).then(finish)}
        onClose={onClose}
      />
    );
  if (action === 'remove')
    return (
      <Dialog title={t('groups.remove')} onClose={onClose}>
        <Form
          submit={t('groups.removeSubmit')}
          kind="danger"
          onSubmit={({ handle = '' }) => mutate(removeGroupMemberMutation, { id, handle }).then(finish)}
        >
          <div role="radiogroup" aria-label={t('common.people')}>
            {details.others.map(({ id: userId, handle, name }) => (
              <label key={handle} class="check">
                <input type="radio" name="handle" value={userId} required />
                <span>
                  <bdi>{name}</bdi>{' '}
                  <small>
                    <UserHandle handle={handle} />
                  </small>
                </span>
              </label>
            ))}
          </div>
          <p>{t('groups.removeHint')}</p>
          {remoteHint}
        </Form>
      </Dialog>
    );
  if (action === 'leave')
    return (
      <Dialog title={t('groups.leave')} onClose={onClose}>
        <Form submit={t('groups.leave')} kind="danger" onSubmit={() => mutate(leaveGroupMutation, { id }).then(finish)}>
          <p>{t('groups.leaveHint')}</p>
          {remoteHint}
        </Form>
      </Dialog>
    );
  const current = group?.name ?? '';
  const rename = async (name: string) => {
    if (name !== current) await mutate(renameGroupMutation, { id, name });
    finish();
  };
  return (
    <Dialog title={t('groups.rename')} onClose={onClose}>
      <Form submit={t('common.save')} onSubmit={({ name = '' }) => rename(name.trim())}>
        <label class="field">
          <span>{t('groups.name')}</span>
          <input
            class="input"
            name="name"
            data-length-max={formLimits.groupNameGraphemesMax}
            dir="auto"
            autocomplete="off"
            defaultValue={current}
          />
          <small>{t('groups.nameHint')}</small>
        </label>
        {remoteHint}
      </Form>
    </Dialog>
  );
}
