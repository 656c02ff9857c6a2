import { useEffect, useMemo, useState } from 'preact/hooks';
import { siteUrl } from '../../../base/urls.ts';
import { t } from '../../../base/texts.ts';
import { Icon } from '../../../ui/icon.tsx';
import { Time } from '../../../ui/time.tsx';
import { createPaged } from '../../model/pagination.ts';
import { storeUser, idOfShown } from '../../model/users.ts';
import { isViewer } from '../../model/viewer.ts';
import { PageHeader } from '../../components/page-header.tsx';
import { PagedList } from '../../components/paged-list.tsx';
import { UserAvatar } from '../../components/user-avatar.tsx';
import { navigate } from '../../navigation/router.ts';
import { useHistoryState } from '../../navigation/use-history-state.ts';
import { Empty } from '../../components/empty.tsx';
import { unreadConversations } from '../../model/unread.ts';
import { describeChange, isChangeLine } from '../groups/change-line.tsx';
import { RequestsNote, UnavailableAvatar, PrivacyNote, isGroup, titleOf } from './members.tsx';
import { Recipients, othersMax } from './recipients.tsx';
import { conversationPath } from './unread.ts';
import { unsent } from './unsent.ts';
import { conversationsQuery, type ListedConversation } from './operations.generated.ts';
import { UserHandle } from '../../components/user-handle.tsx';

export function Inbox() {
  const [folder, setFolder] = useHistoryState<'inbox' | 'requests' | 'archive'>('folder', 'inbox');
  const [requests, archived] = [folder === 'requests', folder === 'archive'];
  const emptyTitles = { inbox: t('messages.empty'), requests: t('follows.noRequests'), archive: t('messages.noneArchived') };
  const [isChoosing, setChoosing] = useState(false);
  const counts = unreadConversations.value;
  const list = useMemo(() => createPaged(conversationsQuery, { requests, archived }, read), [folder]);
  useEffect(() => void list.reload(), [list, counts]);
  return (
    <>
      <PageHeader title={t('messages.title')} isMain>
        <button class="button small main" type="button" onClick={() => setChoosing(true)}>
          {t('messages.new')}
        </button>
      </PageHeader>
      <div class="tabs inbox-tabs" role="group" aria-label={t('messages.title')}>
        <button type="button" aria-pressed={folder === 'inbox'} onClick={() => setFolder('inbox')}>
          {t('messages.conversations')} <Unread count={counts.conversations} />
        </button>
        <button type="button" aria-pressed={requests} onClick={() => setFolder('requests')}>
          {t('messages.requests')} <Unread count={counts.requests} />
        </button>
        <button type="button" aria-pressed={archived} onClick={() => setFolder('archive')}>
          {t('messages.archivedTab')}
        </button>
      </div>
      {requests && <RequestsNote />}
      <PagedList
        label={t('messages.conversations')}
        list={list}
        keyOf={({ id }) => id}
        renderItem={(conversation) => <Row key={conversation.id} {...conversation} />}
        empty={<Empty title={emptyTitles[folder]} />}
      />
      <PrivacyNote />
      {isChoosing && (
        <Recipients
          title={t('messages.new')}
          hint={t('messages.recipientsHint', { max: othersMax })}
          submit={t('common.continue')}
          onSubmit={(handles) => navigate(conversationPath(handles.map(idOfShown)))}
          onClose={() => setChoosing(false)}
        />
      )}
    </>
  );
}

function read({ node }: { readonly node: ListedConversation }): ListedConversation {
  node.others.forEach(storeUser);
  return node;
}

function Row(conversation: ListedConversation) {
  const { id, others, unavailableCount, unread, muted, lastMessage: last } = conversation;
  const size = isGroup(conversation) ? 's' : 'm';
  const senderLabel =
    last && !isChangeLine(last) && (isViewer(last.sender.handle) ? t('messages.you') : isGroup(conversation) && last.sender.name);
  const refusal = unsent.value.find((pending) => pending.conversationId === id && pending.refusal)?.refusal;
  return (
    <article>
      <a class={`inbox-row${unread > 0 && !muted ? ' is-unread' : ''}`} href={siteUrl(`/messages/${id}`)}>
        <span class="inbox-avatars">
          {others.slice(0, 2).map(({ handle }) => (
            <UserAvatar key={handle} handle={handle} size={size} />
          ))}
          {others.length < 2 && unavailableCount > 0 && <UnavailableAvatar size={size} />}
          {conversation.group && others.length + unavailableCount < 2 && (
            <span class="avatar s avatar-unavailable">
              <Icon name="flock" />
            </span>
          )}
        </span>
        <span class="inbox-names">
          <b>
            <bdi>{titleOf(conversation)}</bdi>
          </b>{' '}
          {others[0] && !isGroup(conversation) && <UserHandle handle={others[0].handle} />}
        </span>
        {last && <Time at={last.createdAt} />}
        <span class={`inbox-last${refusal ? ' is-rejected' : ''}`}>
          {senderLabel && !refusal && (
            <span>
              <bdi>{senderLabel}</bdi>:
            </span>
          )}
          <bdi>{refusal ?? (last && (last.contentWarning || describeChange(last) || t('media.count', { count: last.media.length })))}</bdi>
        </span>
        {muted ? (
          <span role="img" aria-label={t('mutes.muted')}>
            <Icon name="mute" />
          </span>
        ) : (
          <Unread count={unread} />
        )}
      </a>
    </article>
  );
}

function Unread({ count }: { readonly count: number }) {
  return count === 0 ? null : (
    <b class="badge inbox-count">
      <bdi dir="ltr">{count > 99 ? '99+' : count}</bdi>
      <span class="visually-hidden"> {t('nav.unread')}</span>
    </b>
  );
}
