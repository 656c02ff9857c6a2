import { Fragment } from 'preact';
import { useState } from 'preact/hooks';
import { to } from '../../../base/urls.ts';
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
import { report } from '../../model/report-target.ts';
import { RichText } from '../../components/rich-text.tsx';
import type { Chat } from './chat.ts';
import { isGroup, namesOf } from './members.tsx';
import { forget, sendAgain, unsent } from './unsent.ts';
import type { Unsent } from './unsent.ts';
import type { Message, Conversation } from './operations.generated.ts';
import { unlikeMessageMutation, likeMessageMutation, deleteMessageMutation } from './operations.generated.ts';

/** After so long a silence, the time is shown again. */
const pauseMs = 20 * 60_000;

const clock = new Intl.DateTimeFormat(locale, { timeStyle: 'short' });
const timeOf = (at: string) => (new Date(at).toDateString() === new Date().toDateString() ? clock.format(new Date(at)) : fullTime(at));

export function Bubbles({ chat, about }: { readonly chat: Chat; readonly about: Conversation }) {
  const [doomed, setDoomed] = useState<Message>();
  const messages = chat.messages.value;
  const lastOwn = messages.findLast(({ sender }) => isViewer(sender.handle));
  const readers = about.readMarks.flatMap(({ user, upTo }) => (lastOwn && upTo >= lastOwn.number ? user : []));
  // Its push may be faster than its answer.
  const hasArrived = ({ commandId, after, refusal }: Unsent) =>
    !refusal && lastOwn && lastOwn.number > after && lastOwn.text === draftOf(commandId).text.trim();
  const remove = async ({ id }: Message) => {
    await mutate(deleteMessageMutation, { id });
    chat.remove(id);
    setDoomed(undefined);
  };
  return (
    <>
      <div class="bubbles" role="log" aria-label={t('messages.title')}>
        {messages.map((message, at) => {
          const { id, createdAt, sender } = message;
          const before = messages[at - 1];
          const isLater = !before || Date.parse(createdAt) - Date.parse(before.createdAt) > pauseMs;
          const isNamed = isGroup(about) && !isViewer(sender.handle) && (isLater || before.sender.handle !== sender.handle);
          return (
            <Fragment key={id}>
              {isLater && <time dateTime={createdAt}>{timeOf(createdAt)}</time>}
              {isNamed ? (
                <a class="bubble-sender" href={to(`/@${sender.handle}`)}>
                  <bdi>{sender.name}</bdi>
                </a>
              ) : (
                <span class="unseen">{sender.name}</span>
              )}
              <Bubble message={message} isRequest={about.isRequest} onChange={chat.replace} onDelete={() => setDoomed(message)} />
              {message === lastOwn && readers.length > 0 && (
                <p class="bubble-state">{isGroup(about) ? t('messages.readBy', { names: namesOf(readers) }) : t('messages.read')}</p>
              )}
            </Fragment>
          );
        })}
      </div>
      <div class="bubbles">
        {unsent.value.map((one) => one.conversationId === about.id && !hasArrived(one) && <PendingBubble key={one.commandId} one={one} />)}
      </div>
      {doomed && (
        <Dialog title={t('messages.confirmDelete')} onClose={() => setDoomed(undefined)}>
          <Form submit={t('common.delete')} kind="danger" onSubmit={() => remove(doomed)}>
            <p class="bubble-text" dir="auto">
              {doomed.text || t('media.count', { count: doomed.media.length })}
            </p>
          </Form>
        </Dialog>
      )}
    </>
  );
}

interface BubbleProps {
  readonly message: Message;
  /** The pictures of a stranger wait until one wants to see them. */
  readonly isRequest: boolean;
  readonly onChange: (message: Message) => void;
  readonly onDelete: () => void;
}

/** A tap gives it the focus, which shows its buttons. */
function Bubble({ message, isRequest, onChange, onDelete }: BubbleProps) {
  const { id, text, media, sender, createdAt, contentWarning, sensitive, likeCount, viewerLikes } = message;
  const [isShown, setShown] = useState(false);
  const isOwn = isViewer(sender.handle);
  const label = isOwn ? t('messages.delete') : t('reports.report');
  const onReport = () => report({ messageId: id, author: sender.handle }, t('messages.report'));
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
          <Gallery media={media} isHidden={(isRequest || sensitive) && !isShown} onShow={() => setShown(true)} isSharp={false} />
        )}
        {text && (!contentWarning || isShown) && (
          <p class="bubble-text" dir="auto">
            <RichText text={text} />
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

function PendingBubble({ one }: { readonly one: Unsent }) {
  const { text, pictures = [] } = draftOf(one.commandId);
  return (
    <>
      <div class="bubble is-own is-unsent">
        <div>
          <p class="bubble-text" dir="auto">
            {text.trim() || t('media.count', { count: pictures.length })}
          </p>
        </div>
      </div>
      {one.refusal === undefined ? (
        <p class="bubble-state">{t('composer.sending')}</p>
      ) : (
        <p class="bubble-state" role="alert">
          <span>{one.refusal}</span>
          <button class="button small" type="button" onClick={() => sendAgain(one)}>
            {t('common.retry')}
          </button>
          <button class="button small" type="button" onClick={() => forget(one)}>
            {t('common.delete')}
          </button>
        </p>
      )}
    </>
  );
}
