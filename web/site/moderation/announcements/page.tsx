import type { ComponentChildren } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { execute } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { Dialog } from '../../../ui/dialog.tsx';
import { Form } from '../../../ui/form.tsx';
import { Spinner } from '../../../ui/spinner.tsx';
import { showToast } from '../../../ui/toast.tsx';
import { CommunityHeader } from '../../components/community-header.tsx';
import { Empty } from '../../components/empty.tsx';
import { role } from '../../identity/roles/role.ts';
import { mutateOnce } from '../../model/mutate.ts';
import { AnnouncementCard } from './card.tsx';
import { reloadAnnouncements, useCurrentAnnouncements } from './current.ts';
import { AnnouncementEditor } from './editor.tsx';
import type { Announcement } from './live.generated.ts';
import { announcements } from './live.ts';
import { endedAnnouncementsQuery, removeAnnouncementMutation } from './operations.generated.ts';

/** Members reread announcements here, and the staff manages them. */
export function AnnouncementsPage() {
  const current = useCurrentAnnouncements();
  // The dialogs belong to the page, so that they stay open if their announcement ends or is removed.
  const [editing, setEditing] = useState<Announcement | 'new'>();
  const [removingId, setRemovingId] = useState<string>();
  useEffect(() => void reloadAnnouncements(), []);
  const renderCard = (announcement: Announcement, hasEnded: boolean) => (
    <AnnouncementCard key={announcement.id} announcement={announcement} hasEnded={hasEnded}>
      {role.value && (
        <>
          <button class="button small" type="button" onClick={() => setEditing(announcement)}>
            {t('common.edit')}
          </button>
          <button class="button danger small" type="button" onClick={() => setRemovingId(announcement.id)}>
            {t('common.remove')}
          </button>
        </>
      )}
    </AnnouncementCard>
  );
  return (
    <>
      <CommunityHeader />
      <div class="announcements">
        {role.value && (
          <button class="button main" type="button" onClick={() => setEditing('new')}>
            {t('announcements.new')}
          </button>
        )}
        {current?.map((each) => renderCard(each, false)) ?? <Spinner />}
        {current?.length === 0 && <Empty title={t('announcements.empty')} />}
        {role.value && <Ended key={current?.length} render={(each) => renderCard(each, true)} />}
      </div>
      {editing && <AnnouncementEditor announcement={editing === 'new' ? undefined : editing} onClose={() => setEditing(undefined)} />}
      {removingId && <RemoveDialog id={removingId} onClose={() => setRemovingId(undefined)} />}
    </>
  );
}

function Ended({ render }: { readonly render: (announcement: Announcement) => ComponentChildren }) {
  const [ended, setEnded] = useState<readonly Announcement[]>([]);
  useEffect(() => {
    execute(endedAnnouncementsQuery).then(
      ({ moderation }) => setEnded(moderation.endedAnnouncements),
      (error: Error) => showToast(error.message),
    );
  }, [announcements.value]);
  return (
    <>
      {ended.length > 0 && <h2>{t('announcements.ended')}</h2>}
      {ended.map(render)}
    </>
  );
}

function RemoveDialog({ id, onClose }: { readonly id: string; readonly onClose: () => void }) {
  const remove = () => mutateOnce(removeAnnouncementMutation, { input: { id } }).then(reloadAnnouncements).then(onClose);
  return (
    <Dialog title={t('announcements.remove')} onClose={onClose}>
      <Form submit={t('common.remove')} kind="danger" onSubmit={remove}>
        <p>{t('announcements.removeHint')}</p>
      </Form>
    </Dialog>
  );
}
