import { useEffect, useMemo, useState } from 'preact/hooks';
import { siteUrl } from '../../../base/urls.ts';
import { t } from '../../../base/texts.ts';
import { Icon } from '../../../ui/icon.tsx';
import { Time } from '../../../ui/time.tsx';
import { createPaged } from '../../model/pagination.ts';
import { storeUser } from '../../model/users.ts';
import { isViewer } from '../../model/viewer.ts';
import { PageHeader } from '../../components/page-header.tsx';
import { PagedList } from '../../components/paged-list.tsx';
import { UserAvatar } from '../../components/user-avatar.tsx';
import { useHistoryState } from '../../navigation/use-history-state.ts';
import { Empty } from '../../components/empty.tsx';
import { unreadConversations } from '../../model/unread.ts';
import { RequestsNote, UnavailableAvatar, PrivacyNote, isGroup, titleOf } from './members.tsx';
import { Recipients } from './recipients.tsx';
import { unsent } from './unsent.ts';
import type { ListedConversation } from './operations.generated.ts';
import { conversationsQuery } from './operations.generated.ts';

export function Inbox() {
  const [requests, setRequests] = useHistoryState('requests', false);
  const [isChoosing, setChoosing] = useState(false);
  const counts = unreadConversations.value;
  const list = useMemo(() => createPaged(conversationsQuery, { requests }, read), [requests]);
  useEffect(() => void list.reload(), [list, counts]);
  return (
    <>
      <PageHeader title={t('messages.title')}>
        <button class="button small main" type="button" onClick={() => setChoosing(true)}>
          {t('messages.new')}
        </button>
      </PageHeader>
      <div class="tabs" role="group" aria-label={t('messages.title')}>
        <button type="button" aria-pressed={!requests} onClick={() => setRequests(false)}>
          {t('messages.conversations')} <Unread count={counts.conversations} />
        </button>
        <button type="button" aria-pressed={requests} onClick={() => setRequests(true)}>
          {t('messages.requests')} <Unread count={counts.requests} />
        </button>
      </div>
      {requests && <RequestsNote />}
      <PagedList
        label={t('messages.conversations')}
        list={list}
        keyOf={({ id }) => id}
        renderItem={(conversation) => <Row key={conversation.id} {...conversation} />}
        empty={<Empty title={requests ? t('follows.noRequests') : t('messages.empty')} />}
      />
      <PrivacyNote />
      {isChoosing && <Recipients onClose={() => setChoosing(false)} />}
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
  const senderLabel = last && (isViewer(last.sender.handle) ? t('messages.you') : isGroup(conversation) && last.sender.name);
  const refusal = unsent.value.find((pending) => pending.conversationId === id && pending.refusal)?.refusal;
  return (
    <article>
      <a class={`inbox-row${unread > 0 && !muted ? ' is-unread' : ''}`} href={siteUrl(`/messages/${id}`)}>
        <span class="inbox-avatars">
          {others.slice(0, 2).map(({ handle }) => (
            <UserAvatar key={handle} handle={handle} size={size} />
          ))}
          {others.length < 2 && unavailableCount > 0 && <UnavailableAvatar size={size} />}
        </span>
        <span class="inbox-names">
          <b>
            <bdi>{titleOf(conversation)}</bdi>
          </b>{' '}
          {others[0] && !isGroup(conversation) && <bdi>@{others[0].handle}</bdi>}
        </span>
        {last && <Time at={last.createdAt} />}
        <span class={`inbox-last${refusal ? ' is-rejected' : ''}`}>
          {senderLabel && !refusal && (
            <span>
              <bdi>{senderLabel}</bdi>:
            </span>
          )}
          <bdi>{refusal ?? (last && (last.contentWarning || last.text || t('media.count', { count: last.media.length })))}</bdi>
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
