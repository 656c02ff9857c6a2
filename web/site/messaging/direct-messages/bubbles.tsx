import { Fragment } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { siteUrl } from '../../../base/urls.ts';
import type { ApiError } from '../../../base/api.ts';
import { locale, t } from '../../../base/texts.ts';
import { Dialog } from '../../../ui/dialog.tsx';
import { Form } from '../../../ui/form.tsx';
import { Icon } from '../../../ui/icon.tsx';
import { fullTime } from '../../../ui/time.tsx';
import { showToast } from '../../../ui/toast.tsx';
import { mutate } from '../../model/mutate.ts';
import { draftOf } from '../../model/drafts.ts';
import { isViewer } from '../../model/viewer.ts';
import { Gallery } from '../../instance/media/gallery.tsx';
import { openReportDialog } from '../../model/report-target.ts';
import { RichText } from '../../components/rich-text.tsx';
import { ChangeLine, isChangeLine } from '../groups/change-line.tsx';
import type { Chat } from './chat.ts';
import { isGroup, formatNames, idsOf } from './members.tsx';
import { discardUnsent, sendAgain, unsent, type Unsent } from './unsent.ts';
import {
  unlikeMessageMutation,
  likeMessageMutation,
  deleteMessageMutation,
  type Message,
  type Conversation,
} from './operations.generated.ts';
import { NameWithHost } from '../../components/names.tsx';
import { UserAvatar } from '../../components/user-avatar.tsx';
import { Undelivered, useDeliveryChecks } from './delivery.tsx';

/** A gap of this length between messages gets a timestamp. */
const timestampGapMs = 20 * 60_000;

const clock = new Intl.DateTimeFormat(locale, { timeStyle: 'short' });
const formatTimestamp = (at: string) =>
  new Date(at).toDateString() === new Date().toDateString() ? clock.format(new Date(at)) : fullTime(at);

export function Bubbles({ chat, details }: { readonly chat: Chat; readonly details: Conversation }) {
  const [toDelete, setToDelete] = useState<Message>();
  const messages = chat.messages.value;
  const lastOwn = messages.findLast((message) => !isChangeLine(message) && isViewer(message.sender.handle));
  useDeliveryChecks(chat, details, lastOwn);
  const readers = details.readMarks.flatMap(({ user, upTo }) => (lastOwn && upTo >= lastOwn.number ? user : []));
  // The subscription event can arrive before the mutation's response.
  const hasArrived = ({ commandId, after, refusal }: Unsent) =>
    !refusal && lastOwn && lastOwn.number > after && lastOwn.text === draftOf(commandId).text.trim();
  const placeholderBetween = (before: Message | undefined, after: Message | undefined) =>
    (before || !chat.older.value) &&
    chat.missing.value.some((number) => (!before || number > before.number) && (!after || number < after.number)) && (
      <p class="chat-line">
        <i>{t('messages.fromDeletedAccount')}</i>
      </p>
    );
  const remove = async ({ id }: Message) => {
    await mutate(deleteMessageMutation, { id });
    chat.remove(id);
    setToDelete(undefined);
  };
  return (
    <>
      <div class="bubbles" role="log" aria-label={t('messages.title')}>
        {messages.map((message, at) => {
          const { id, createdAt, sender } = message;
          const before = messages[at - 1];
          const showsTime = !before || Date.parse(createdAt) - Date.parse(before.createdAt) > timestampGapMs;
          const placeholder = placeholderBetween(before, message);
          const heading = (
            <>
              {placeholder}
              {showsTime && <time dateTime={createdAt}>{formatTimestamp(createdAt)}</time>}
            </>
          );
          if (isChangeLine(message))
            return (
              <Fragment key={id}>
                {heading}
                <ChangeLine message={message} onDelete={() => setToDelete(message)} />
              </Fragment>
            );
          const showsSender =
            isGroup(details) &&
            !isViewer(sender.handle) &&
            (showsTime || placeholder || isChangeLine(before) || before.sender.handle !== sender.handle);
          return (
            <Fragment key={id}>
              {heading}
              {showsSender ? (
                <a class="bubble-sender" href={siteUrl(`/@${sender.handle}`)}>
                  <UserAvatar handle={sender.handle} size="s" />
                  <span>
                    <NameWithHost of={sender} />
                  </span>
                </a>
              ) : (
                <span class="visually-hidden">{sender.name}</span>
              )}
              <Bubble message={message} isRequest={details.isRequest} onChange={chat.replace} onDelete={() => setToDelete(message)} />
              <Undelivered message={message} />
              {message === lastOwn && readers.length > 0 && (
                <p class="bubble-state">{isGroup(details) ? t('messages.readBy', { names: formatNames(readers) }) : t('messages.read')}</p>
              )}
            </Fragment>
          );
        })}
        {placeholderBetween(messages.at(-1), undefined)}
      </div>
      <div class="bubbles">
        {unsent.value.map(
          (pending) =>
            pending.conversationId === details.id &&
            !hasArrived(pending) && (
              <PendingBubble
                key={pending.commandId}
                pending={pending}
                onRefused={chat.reload}
                onRetry={() => sendAgain(pending, idsOf(details))}
              />
            ),
        )}
      </div>
      {toDelete && (
        <Dialog title={toDelete.change ? t('groups.deleteName') : t('messages.confirmDelete')} onClose={() => setToDelete(undefined)}>
          <Form submit={t('common.delete')} kind="danger" onSubmit={() => remove(toDelete)}>
            <p class="bubble-text" dir="auto">
              {toDelete.change?.name || toDelete.text || t('media.count', { count: toDelete.media.length })}
            </p>
          </Form>
        </Dialog>
      )}
    </>
  );
}

interface BubbleProps {
  readonly message: Message;
  /** Images in a message request stay hidden until the user reveals them. */
  readonly isRequest: boolean;
  readonly onChange: (message: Message) => void;
  readonly onDelete: () => void;
}

/** Tapping a message focuses it, which reveals its buttons. */
function Bubble({ message, isRequest, onChange, onDelete }: BubbleProps) {
  const { id, text, media, sender, createdAt, contentWarning, sensitive, likeCount, viewerLikes } = message;
  const [isShown, setShown] = useState(false);
  const isOwn = isViewer(sender.handle);
  const label = isOwn ? t('messages.delete') : t('reports.report');
  const onReport = () => openReportDialog({ messageId: id, author: sender.handle }, t('messages.report'));
  const toggleLike = () =>
    void mutate(viewerLikes ? unlikeMessageMutation : likeMessageMutation, { id }).then(
      (result) => result.message && onChange(result.message),
      (error: ApiError) => showToast(error.message),
    );
  return (
    <div class={`bubble${isOwn ? ' is-own' : ''}`} tabIndex={-1}>
      <div title={fullTime(createdAt)}>
        {contentWarning && (
          <p class="post-warning">
            <bdi>{contentWarning}</bdi>
            <button type="button" class="button small" aria-expanded={isShown} onClick={() => setShown(!isShown)}>
              {isShown ? t('common.hide') : t('common.show')}
            </button>
          </p>
        )}
        {media.length > 0 && (
          <Gallery media={media} isHidden={(isRequest || sensitive) && !isShown} onShow={() => setShown(true)} isFullSize={false} />
        )}
        {text && (!contentWarning || isShown) && (
          <p class="bubble-text" dir="auto">
            <RichText text={text} remote={message.remote} />
          </p>
        )}
      </div>
      <button
        class={`round-button bubble-like${likeCount > 0 ? ' has-likes' : ''}`}
        type="button"
        aria-label={likeCount > 0 ? `${t('posts.like')}, ${likeCount}` : t('posts.like')}
        aria-pressed={viewerLikes}
        onClick={toggleLike}
      >
        <Icon name="heart" filled={viewerLikes} />
        {likeCount > 0 && likeCount.toLocaleString(locale)}
      </button>
      <button class="round-button" type="button" aria-label={label} title={label} onClick={isOwn ? onDelete : onReport}>
        <Icon name={isOwn ? 'trash' : 'flag'} />
      </button>
    </div>
  );
}

interface PendingBubbleProps {
  readonly pending: Unsent;
  /** A refusal can mean that the page has missed a change, such as a new member. */
  readonly onRefused: () => void;
  readonly onRetry: () => void;
}

function PendingBubble({ pending, onRefused, onRetry }: PendingBubbleProps) {
  useEffect(() => {
    if (pending.refusal) onRefused();
  }, [pending.refusal]);
  const { text, pictures = [] } = draftOf(pending.commandId);
  return (
    <>
      <div class="bubble is-own is-unsent">
        <div>
          <p class="bubble-text" dir="auto">
            {text.trim() || t('media.count', { count: pictures.length })}
          </p>
        </div>
      </div>
      {pending.refusal === undefined ? (
        <p class="bubble-state">{t('composer.sending')}</p>
      ) : (
        <p class="bubble-state" role="alert">
          <span>{pending.refusal}</span>
          <button class="button small" type="button" onClick={onRetry}>
            {t('common.retry')}
          </button>
          <button class="button small" type="button" onClick={() => discardUnsent(pending)}>
            {t('common.delete')}
          </button>
        </p>
      )}
    </>
  );
}
