import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import { to } from '../../../base/urls.ts';
import type { ApiError } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { Spinner } from '../../../ui/spinner.tsx';
import { Icon } from '../../../ui/icon.tsx';
import { Menu } from '../../../ui/menu.tsx';
import type { MenuItem } from '../../../ui/menu.tsx';
import { showToast } from '../../../ui/toast.tsx';
import { send } from '../../model/mutate.ts';
import { Head } from '../../components/head.tsx';
import { UserAvatar } from '../../components/user-avatar.tsx';
import { relationshipMenuItems } from '../../graph/relationships/menu-items.ts';
import { go } from '../../navigation/router.ts';
import { Empty } from '../../components/empty.tsx';
import { Bubbles } from './bubbles.tsx';
import { createChat } from './chat.ts';
import type { Chat, Named } from './chat.ts';
import { AboutRequests, UnavailableAvatar, WhoReads, isGroup, titleOf } from './members.tsx';
import { sendDraft } from './unsent.ts';
import { WritingBar } from './writing-bar.tsx';
import type { Conversation } from './operations.generated.ts';
import { muteConversationMutation, markConversationReadMutation, archiveConversationMutation } from './operations.generated.ts';

/** So near to the end, one sees the newest message. */
const nearEndPixels = 80;

export function ConversationPage({ named }: { readonly named: Named }) {
  const chat = useMemo(() => createChat(named), []);
  useEffect(() => chat.follow(), [chat]);
  const about = chat.about.value;
  if (about) return <Open chat={chat} about={about} />;
  return (
    <>
      <Head title={t('messages.title')} hasBack />
      {about === null && <Empty title={named.id ? t('messages.notFound') : t('profile.userNotFound')} />}
      {about === undefined && (chat.problem.value ? <Problem chat={chat} /> : <Spinner />)}
    </>
  );
}

function Open({ chat, about }: { readonly chat: Chat; readonly about: Conversation }) {
  const scroller = useRef<HTMLDivElement>(null);
  const [isAtEnd, setAtEnd] = useState(true);
  const newest = chat.messages.value.at(-1)?.number;
  useReadMark(about.id, isAtEnd && about.unread > 0 ? newest : undefined);
  // It scrolls from below: 0 is the end.
  const toEnd = () => scroller.current!.scrollTo(0, 0);
  const onSend = () => {
    sendDraft({ conversationId: about.id, to: chat.named.with, after: newest ?? '' });
    toEnd();
  };
  return (
    <div class="chat" style={useSpaceAboveKeyboard()}>
      <Head title={titleOf(about)} hasBack>
        <Menu label={t('common.more')} items={() => itemsOf(about, newest)} />
      </Head>
      <div class="chat-scroller" ref={scroller} onScroll={({ currentTarget }) => setAtEnd(currentTarget.scrollTop > -nearEndPixels)}>
        <div>
          <p class="chat-people">
            {about.others.map(({ handle }) => (
              <a key={handle} href={to(`/@${handle}`)}>
                <UserAvatar handle={handle} /> <bdi>@{handle}</bdi>
              </a>
            ))}
            {Array.from({ length: about.unavailableCount }, (_, at) => (
              <span key={at}>
                <UnavailableAvatar /> {t('profile.unavailable')}
              </span>
            ))}
          </p>
          <WhoReads />
          {chat.older.value && (
            <button class="button small chat-older" type="button" onClick={chat.loadOlder}>
              {t('messages.older')}
            </button>
          )}
          <Bubbles chat={chat} about={about} />
        </div>
      </div>
      <div class="chat-foot">
        {!isAtEnd && (
          <button class="round-button chat-down" type="button" aria-label={t('messages.jumpToLatest')} onClick={toEnd}>
            <Icon name="down" />
            {about.unread > 0 && <b class="badge">{about.unread}</b>}
          </button>
        )}
        {chat.problem.value && <Problem chat={chat} />}
        {about.isRequest && <AboutRequests />}
        {about.viewerMayWrite && about.unavailableCount > 0 && <p class="messages-note">{t('messages.unavailableMembers')}</p>}
        {about.viewerMayWrite ? <WritingBar about={about.id} onSend={onSend} /> : <p class="messages-note">{t('messages.cannotSend')}</p>}
      </div>
    </div>
  );
}

function Problem({ chat }: { readonly chat: Chat }) {
  return (
    <p class="messages-note" role="alert">
      {chat.problem.value}{' '}
      <button class="button small" type="button" onClick={chat.reload}>
        {t('common.retry')}
      </button>
    </p>
  );
}

const showError = ({ message }: ApiError) => showToast(message);

function itemsOf(about: Conversation, newest: string | undefined): MenuItem[] {
  const { id, muted, others } = about;
  const archive = async () => {
    await send(archiveConversationMutation, { input: { id, upTo: newest } });
    go('/messages', { replace: true });
    showToast(t('messages.archived'));
  };
  const marks: MenuItem[] = [
    {
      icon: 'bell',
      text: muted ? t('messages.unmute') : t('messages.mute'),
      run: () => void send(muteConversationMutation, { id, muted: !muted }).catch(showError),
    },
    { icon: 'leave', text: t('messages.archive'), run: () => void archive().catch(showError) },
  ];
  return [
    ...others.map(({ handle }): MenuItem => ({ icon: 'person', text: `\u2066@${handle}\u2069`, run: () => go(`/@${handle}`) })),
    ...(newest ? marks : []),
    ...(others[0] && !isGroup(about) ? relationshipMenuItems(others[0].handle) : []),
  ];
}

/** A tab in the background has read nothing. */
function useReadMark(id: string, upTo: string | undefined): void {
  useEffect(() => {
    const mark = () => {
      if (upTo && !document.hidden) void send(markConversationReadMutation, { input: { id, upTo } }).catch(() => undefined);
    };
    mark();
    document.addEventListener('visibilitychange', mark);
    return () => document.removeEventListener('visibilitychange', mark);
  }, [id, upTo]);
}

/** The keyboard of a phone covers the page, and no unit of CSS knows it. */
function useSpaceAboveKeyboard(): Record<string, string> {
  const [space, setSpace] = useState({});
  useEffect(() => {
    const stop = new AbortController();
    const measure = () => {
      const { height, offsetTop, scale } = visualViewport!;
      setSpace(scale === 1 ? { '--seen-height': `${height}px`, '--seen-top': `${offsetTop}px` } : {});
    };
    for (const type of ['resize', 'scroll']) visualViewport?.addEventListener(type, measure, { signal: stop.signal });
    return () => stop.abort();
  }, []);
  return space;
}
