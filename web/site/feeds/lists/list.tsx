import { useState } from 'preact/hooks';
import { t } from '../../../base/texts.ts';
import { Dialog } from '../../../ui/dialog.tsx';
import { Form, type FormValues } from '../../../ui/form.tsx';
import { Menu } from '../../../ui/menu.tsx';
import { Query } from '../../components/query.tsx';
import { mutate } from '../../model/mutate.ts';
import { getTimeline } from '../timelines/timeline.ts';
import { PageHeader } from '../../components/page-header.tsx';
import { TimelineView } from '../timelines/timeline-view.tsx';
import { navigate, route } from '../../navigation/router.ts';
import { useHistoryState } from '../../navigation/use-history-state.ts';
import { Empty } from '../../components/empty.tsx';
import { Members } from './members.tsx';
import { listsVersion } from './editing.tsx';
import { cachedView } from '../../navigation/view-cache.ts';
import { ReplyPolicyDialog } from './reply-policy.tsx';
import {
  renameListMutation,
  listTimelineQuery,
  listQuery,
  listPostsSubscription,
  deleteListMutation,
  type List,
} from './operations.generated.ts';
import { formLimits } from '../../../ui/form-limits.ts';

export function ListPage({ id }: { readonly id: string }) {
  // Caching the list lets Back render its posts immediately and restore the scroll position.
  const cached = cachedView(`list ${id} ${route.value.key} ${listsVersion.peek()}`, (): { list?: List } => ({}));
  const [list] = useState(cached.list);
  if (list) return <ListView list={list} />;
  return (
    <Query query={listQuery} variables={{ id }}>
      {(found) =>
        found.list ? (
          <ListView list={(cached.list = found.list)} />
        ) : (
          <>
            <PageHeader title={t('lists.title')} hasBack />
            <Empty title={t('lists.notFound')} />
          </>
        )
      }
    </Query>
  );
}

function ListView({ list }: { readonly list: List }) {
  const { id } = list;
  const [title, setTitle] = useState(list.title);
  const [showsPeople, setShowsPeople] = useHistoryState('members', list.memberCount === 0);
  const [dialog, setDialog] = useState<'rename' | 'replies' | 'delete'>();
  const close = () => setDialog(undefined);
  const rename = async (entered: FormValues) => {
    const renamed = await mutate(renameListMutation, { id, title: entered['title'] ?? '' });
    if (renamed.list) setTitle(renamed.list.title);
    listsVersion.value += 1;
    close();
  };
  const remove = async () => {
    await mutate(deleteListMutation, { id });
    listsVersion.value += 1;
    navigate('/lists', { replace: true });
  };
  const timeline = getTimeline(`list ${id} ${route.value.key} ${listsVersion.value}`, {
    query: listTimelineQuery,
    live: listPostsSubscription,
    variables: { id },
  });
  return (
    <>
      <PageHeader title={title} hasBack>
        <div class="head-end">
          <Menu
            label={t('common.moreOptions', { name: title })}
            items={() => [
              { icon: 'feather', text: t('lists.rename'), run: () => setDialog('rename') },
              { icon: 'reply', text: t('lists.replies'), run: () => setDialog('replies') },
              { icon: 'trash', text: t('lists.delete'), isDanger: true, run: () => setDialog('delete') },
            ]}
          />
        </div>
      </PageHeader>
      <div class="tabs" role="group" aria-label={title}>
        <button type="button" aria-pressed={!showsPeople} onClick={() => setShowsPeople(false)}>
          {t('posts.title')}
        </button>
        <button type="button" aria-pressed={showsPeople} onClick={() => setShowsPeople(true)}>
          {t('common.people')}
        </button>
      </div>
      {showsPeople ? <Members id={id} /> : <TimelineView label={title} timeline={timeline} empty={<Empty title={t('common.empty')} />} />}
      {dialog === 'rename' && (
        <Dialog title={t('lists.rename')} onClose={close}>
          <Form submit={t('common.save')} onSubmit={rename}>
            <label class="field">
              <span>{t('common.name')}</span>
              <input
                class="input"
                name="title"
                data-length-max={formLimits.listTitleLengthMax}
                dir="auto"
                autocomplete="off"
                defaultValue={title}
                required
              />
            </label>
          </Form>
        </Dialog>
      )}
      {dialog === 'replies' && <ReplyPolicyDialog id={id} onClose={close} />}
      {dialog === 'delete' && (
        <Dialog title={t('lists.delete')} onClose={close}>
          <Form submit={t('common.delete')} kind="danger" onSubmit={remove}>
            <p>{t('lists.deleteHint')}</p>
          </Form>
        </Dialog>
      )}
    </>
  );
}
