import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import { siteUrl } from '../../../base/urls.ts';
import { t } from '../../../base/texts.ts';
import { Spinner } from '../../../ui/spinner.tsx';
import { Icon } from '../../../ui/icon.tsx';
import { Menu, type MenuItem } from '../../../ui/menu.tsx';
import { showToast } from '../../../ui/toast.tsx';
import { mutateOnce } from '../../model/mutate.ts';
import { PageHeader } from '../../components/page-header.tsx';
import { UserAvatar } from '../../components/user-avatar.tsx';
import { relationshipMenuItems } from '../../graph/relationships/menu-items.ts';
import { navigate } from '../../navigation/router.ts';
import { Empty } from '../../components/empty.tsx';
import { GroupDialog, groupMenuItems, type GroupAction } from '../groups/actions.tsx';
import { Bubbles } from './bubbles.tsx';
import { createChat, type Chat, type ConversationTarget } from './chat.ts';
import { UnavailableAvatar, PrivacyNote, idsOf, isGroup, titleOf } from './members.tsx';
import { ConversationStatus, showError } from './status.tsx';
import { sendDraft } from './unsent.ts';
import { MessageComposer } from './message-composer.tsx';
import {
  muteConversationMutation,
  markConversationReadMutation,
  archiveConversationMutation,
  unarchiveConversationMutation,
  type Conversation,
} from './operations.generated.ts';
import { UserHandle } from '../../components/user-handle.tsx';
import { isChangeLine } from '../groups/change-line.tsx';
import { draftOf, isDraftEmpty } from '../../model/drafts.ts';

/** Within this distance of the bottom, the newest message counts as visible. */
const nearEndPixels = 80;

export function ConversationPage({ target }: { readonly target: ConversationTarget }) {
  const chat = useMemo(() => createChat(target), []);
  useEffect(() => chat.subscribe(), [chat]);
  const details = chat.details.value;
  if (details) return <ConversationView chat={chat} details={details} />;
  return (
    <>
      <PageHeader title={t('messages.title')} hasBack />
      {details === null && <Empty title={target.id ? t('messages.notFound') : t('profile.userNotFound')} />}
      {details === undefined && (chat.problem.value ? <ChatError chat={chat} /> : <Spinner />)}
    </>
  );
}

function ConversationView({ chat, details }: { readonly chat: Chat; readonly details: Conversation }) {
  const scroller = useRef<HTMLDivElement>(null);
  const [isAtEnd, setAtEnd] = useState(true);
  const newest = chat.messages.value.at(-1)?.number;
  const [action, setAction] = useState<GroupAction>();
  // Once the group is named or its members change, the handles in the URL name a different conversation.
  const hasOutdatedUrl = chat.target.with !== undefined && action === undefined && chat.messages.value.some(isChangeLine);
  useEffect(() => {
    if (hasOutdatedUrl) navigate(`/messages/${details.id}`, { replace: true });
  }, [hasOutdatedUrl]);
  useReadMarker(details.id, isAtEnd && details.unread > 0 ? newest : undefined);
  // The scroller is reversed, so 0 is the bottom.
  const toEnd = () => scroller.current!.scrollTo(0, 0);
  const onSend = () => {
    sendDraft({
      conversationId: details.id,
      // The URL may name the recipients by handles, which can pass to other accounts.
      to: details.group || !chat.target.with ? undefined : details.unavailableCount > 0 ? chat.target.with : idsOf(details),
      shownMembers: idsOf(details),
      after: newest ?? '',
    });
    toEnd();
  };
  return (
    <div class="chat" style={useSpaceAboveKeyboard()}>
      <PageHeader title={titleOf(details)} hasBack>
        <Menu label={t('common.more')} items={() => [...groupMenuItems(details, setAction), ...conversationMenuItems(details, newest)]} />
      </PageHeader>
      <div class="chat-scroller" ref={scroller} onScroll={({ currentTarget }) => setAtEnd(currentTarget.scrollTop > -nearEndPixels)}>
        <div>
          <p class="chat-people">
            {details.others.map(({ handle }) => (
              <a key={handle} href={siteUrl(`/@${handle}`)}>
                <UserAvatar handle={handle} /> <UserHandle handle={handle} />
              </a>
            ))}
            {Array.from({ length: details.unavailableCount }, (_, at) => (
              <span key={at}>
                <UnavailableAvatar /> {t('profile.unavailable')}
              </span>
            ))}
          </p>
          <PrivacyNote />
          {details.others.some(({ remote }) => remote) && <p class="messages-note">{t('fediverse.messageNote')}</p>}
          {chat.older.value && (
            <button class="button small chat-older" type="button" onClick={chat.loadOlder}>
              {t('messages.older')}
            </button>
          )}
          <Bubbles chat={chat} details={details} />
        </div>
      </div>
      <div class="chat-foot">
        {!isAtEnd && (
          <button class="round-button chat-down" type="button" aria-label={t('messages.jumpToLatest')} onClick={toEnd}>
            <Icon name="down" />
            {details.unread > 0 && <b class="badge">{details.unread}</b>}
          </button>
        )}
        {chat.problem.value && <ChatError chat={chat} />}
        <ConversationStatus details={details} onChanged={chat.reload} />
        {(details.viewerMayWrite || !isDraftEmpty(draftOf(details.id))) && <MessageComposer draftKey={details.id} onSend={onSend} />}
      </div>
      {action && <GroupDialog action={action} details={details} onChanged={chat.reload} onClose={() => setAction(undefined)} />}
    </div>
  );
}

function ChatError({ chat }: { readonly chat: Chat }) {
  return (
    <p class="messages-note" role="alert">
      {chat.problem.value}{' '}
      <button class="button small" type="button" onClick={chat.reload}>
        {t('common.retry')}
      </button>
    </p>
  );
}

function conversationMenuItems(details: Conversation, newest: string | undefined): MenuItem[] {
  const { id, muted, archived, others } = details;
  const archive = async () => {
    await mutateOnce(archiveConversationMutation, { input: { id, upTo: newest } });
    navigate('/messages', { replace: true });
    showToast(t('messages.archived'));
  };
  const conversationItems: MenuItem[] = [
    {
      icon: 'bell',
      text: muted ? t('messages.unmute') : t('messages.mute'),
      run: () => void mutateOnce(muteConversationMutation, { id, muted: !muted }).catch(showError),
    },
    archived
      ? { icon: 'up', text: t('messages.unarchive'), run: () => void mutateOnce(unarchiveConversationMutation, { id }).catch(showError) }
      : { icon: 'down', text: t('messages.archive'), run: () => void archive().catch(showError) },
  ];
  return [
    ...(newest ? conversationItems : []),
    ...others.map(({ handle }): MenuItem => ({ icon: 'person', text: `\u2066@${handle}\u2069`, run: () => navigate(`/@${handle}`) })),
    ...(others[0] && !isGroup(details) ? relationshipMenuItems(others[0].handle) : []),
  ];
}

/** Advances the read marker, unless the tab is in the background. */
function useReadMarker(id: string, upTo: string | undefined): void {
  useEffect(() => {
    const mark = () => {
      if (upTo && !document.hidden) void mutateOnce(markConversationReadMutation, { input: { id, upTo } }).catch(() => undefined);
    };
    mark();
    document.addEventListener('visibilitychange', mark);
    return () => document.removeEventListener('visibilitychange', mark);
  }, [id, upTo]);
}

/** Measures the visual viewport, because no CSS unit accounts for a phone's on-screen keyboard. */
function useSpaceAboveKeyboard(): Record<string, string> {
  const [space, setSpace] = useState({});
  useEffect(() => {
    const controller = new AbortController();
    const measure = () => {
      const { height, offsetTop, scale } = visualViewport!;
      setSpace(scale === 1 ? { '--viewport-height': `${height}px`, '--viewport-top': `${offsetTop}px` } : {});
    };
    for (const type of ['resize', 'scroll']) visualViewport?.addEventListener(type, measure, { signal: controller.signal });
    return () => controller.abort();
  }, []);
  return space;
}
