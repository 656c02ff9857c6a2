import { useEffect, useId, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { t } from '../../../../base/texts.ts';
import { Icon } from '../../../../ui/icon.tsx';
import { Counter } from './counter.tsx';
import { FurtherPosts } from './further-posts.tsx';
import { overflowIndex } from './post-length.ts';
import { TextField } from './text-field.tsx';
import { attach } from '../../../instance/media/attach.ts';
import { channelDraftKey, draftOf, isDraftEmpty, saveDraft, type Attachment, type DraftChannel } from '../../../model/drafts.ts';
import { publishDraft } from '../publish.ts';
import { cachedPost } from '../../../model/posts.ts';
import { viewer } from '../../../model/viewer.ts';
import { AudienceControl } from './audience.tsx';
import { visibilityOf } from './visibility.ts';
import { AttachButton } from '../../../instance/media/attach-button.tsx';
import { Attachments, isPostable } from '../../../instance/media/attachments.tsx';
import { FilePicker, handlePastedFiles, useDrop } from '../../../instance/media/file-picker.tsx';
import { UserAvatar } from '../../../components/user-avatar.tsx';
import { withoutEmptyOptions, isValidPoll, DraftPoll, PollToggle } from '../../polls/draft.tsx';
import { DraftQuote } from '../../quotes/draft.tsx';
import { Addressees, describeReplyControl } from '../../threads/audience.tsx';
import { loadParticipation, participationOf } from '../../threads/participation.ts';
import { guessLanguage } from './language.ts';
import { findScheduleProblem, ScheduleToggle } from '../../scheduled-posts/toggle.tsx';
import { DraftSchedule } from '../../scheduled-posts/draft.tsx';
import { JoinToReply } from '../../channels/join-to-reply.tsx';
import { mustJoin } from '../../channels/membership.ts';
import { MentionedOutsiders } from '../../channels/mentions/outsiders.tsx';
import './composer.css';
import { postLength } from '../../../../base/site.ts';

interface ComposerProps {
  /** The id of the post being replied to. */
  readonly inReplyTo?: string;
  /** Posts to this channel, and offers no other audience. */
  readonly channel?: DraftChannel | undefined;
  /** Defaults to the parent's id for a reply. Each channel has one draft, and any other post has the key "new". */
  readonly draftKey?: string | undefined;
  /** Why the draft cannot be posted. */
  readonly obstacle?: string | undefined;
  readonly isFocused?: boolean;
  readonly onPosted?: () => void;
  /** Called to turn a reply that cannot be sent into a standalone post. */
  readonly onDetach?: (draftKey: string) => void;
}

/** The form for writing a post. It saves a draft on every keystroke, and submits through the outbox, which retries. */
export function Composer({
  inReplyTo,
  channel: fixedChannel,
  draftKey = inReplyTo ?? (fixedChannel ? channelDraftKey(fixedChannel.id) : 'new'),
  obstacle,
  isFocused = false,
  onPosted,
  onDetach,
}: ComposerProps) {
  const { text, further = [], warning, pictures = [], whoMayAnswer = 'EVERYBODY', without = [] } = draftOf(draftKey);
  const { scheduledAt, quote, poll } = draftOf(draftKey);
  const channel = fixedChannel ?? draftOf(draftKey).channel;
  const parent = inReplyTo === undefined ? null : cachedPost(inReplyTo).value;
  const isOutsider = parent !== null && mustJoin(parent);
  const participation = inReplyTo === undefined ? undefined : participationOf(inReplyTo);
  useEffect(() => void (inReplyTo && loadParticipation(inReplyTo)), [inReplyTo]);
  const isReplyForbidden = !isOutsider && participation?.viewerMayAnswer === false;
  const hasContent = text.trim() !== '' || pictures.length > 0;
  const [attachError, setAttachError] = useState<string>();
  const form = useRef<HTMLFormElement>(null);
  const field = useRef<HTMLTextAreaElement>(null);
  const id = useId();
  const fits = [text, ...further].every((each) => overflowIndex(each, postLength.value) === undefined);
  const canPost =
    hasContent &&
    !obstacle &&
    !isOutsider &&
    !isReplyForbidden &&
    fits &&
    pictures.every(isPostable) &&
    (!poll || isValidPoll(poll)) &&
    !findScheduleProblem(draftOf(draftKey));
  const onFiles = (files: readonly File[]) => {
    setAttachError(attach(draftKey, files));
    if (!form.current!.contains(document.activeElement)) field.current?.focus();
  };
  const onImages = (changed: readonly Attachment[]) => {
    if (changed.length < pictures.length) field.current?.focus({ preventScroll: true });
    setAttachError(undefined);
    saveDraft(draftKey, { pictures: changed });
  };
  // The draft must name its channel, because it is offered on Home if its author loses access to the channel's page.
  const isEmpty = isDraftEmpty(draftOf(draftKey));
  useLayoutEffect(() => void (fixedChannel && !isEmpty && saveDraft(draftKey, { channel: fixedChannel })), [draftKey, isEmpty]);
  const isDropping = useDrop(form, onFiles);
  // A deferred effect would move the caret back after the first keys have been typed.
  useLayoutEffect(() => {
    if (!isFocused) return;
    field.current?.focus();
    field.current?.setSelectionRange(text.length, text.length);
  }, []);

  const onSubmit = (event: Event) => {
    event.preventDefault();
    if (!canPost) return;
    setAttachError(undefined);
    const language = guessLanguage(text, navigator.languages);
    const input = {
      text: text.trim(),
      ...(channel ? { channel: channel.id } : { visibility: visibilityOf(draftKey), quotePolicy: draftOf(draftKey).quotePolicy }),
      ...(inReplyTo !== undefined && { inReplyTo }),
      ...(inReplyTo !== undefined && without.length > 0 && { without }),
      ...(inReplyTo === undefined && whoMayAnswer !== 'EVERYBODY' && { whoMayAnswer }),
      ...(warning?.trim() && { contentWarning: warning.trim() }),
      ...(quote && { quote }),
      ...(poll && { poll: withoutEmptyOptions(poll) }),
      ...(language !== undefined && { language }),
    };
    publishDraft(draftKey, input, channel);
    // Keep focus for the next post, except on phones, where the keyboard would cover the new post.
    if (matchMedia('(hover: none)').matches) field.current?.blur();
    else field.current?.focus();
    onPosted?.();
  };
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key !== 'Enter' || event.isComposing) return;
    if (event.ctrlKey || event.metaKey) onSubmit(event);
    else if (event.target instanceof HTMLInputElement) {
      // Enter in a single-line field moves to the text instead of submitting.
      event.preventDefault();
      field.current?.focus();
    }
  };
  // Clicking a button or the padding must not take focus from the text.
  const onMouseDown = (event: MouseEvent) => {
    if (event.target instanceof Element && event.target.closest('input, textarea, select')) return;
    event.preventDefault();
    if (!form.current!.contains(document.activeElement)) field.current?.focus();
  };
  const toggleWarning = () => {
    field.current?.focus();
    saveDraft(draftKey, { warning: warning === null ? '' : null });
  };
  const scope = { parentId: inReplyTo, channelId: channel?.id };
  const label = parent ? t('composer.replyTo', { name: parent.author.name }) : t('composer.placeholder');
  const postLabel = further.length > 0 ? t('composer.postAll') : inReplyTo === undefined ? t('composer.post') : t('posts.reply');
  return (
    <form
      class="composer"
      ref={form}
      onSubmit={onSubmit}
      onKeyDown={onKeyDown}
      onMouseDown={onMouseDown}
      onPaste={(event) => handlePastedFiles(event, onFiles)}
    >
      {isDropping && <p class="composer-drop">{t('media.drop')}</p>}
      <UserAvatar handle={viewer.value?.handle ?? ''} />
      <div>
        {warning !== null && (
          <input
            class="composer-warning"
            ref={focusIfEmpty}
            data-secondary
            dir="auto"
            aria-label={t('composer.warning')}
            placeholder={t('composer.warningHint')}
            value={warning}
            onInput={(event) => saveDraft(draftKey, { warning: event.currentTarget.value })}
          />
        )}
        <TextField
          field={field}
          label={label}
          describedBy={`${id}-left`}
          scope={scope}
          text={text}
          onText={(typed) => saveDraft(draftKey, { text: typed })}
        />
        <Attachments pictures={pictures} onChange={onImages} />
        {(obstacle ?? attachError) && (
          <p class="error" role="alert">
            {obstacle ?? attachError}
          </p>
        )}
        <DraftPoll draftKey={draftKey} />
        <DraftQuote draftKey={draftKey} />
        <FurtherPosts draftKey={draftKey} scope={scope} />
        {channel && <MentionedOutsiders channel={channel} text={[text, ...further].join('\n')} />}
        {inReplyTo !== undefined &&
          (channel ? <p class="addressees">{t('threadFollows.whoIsNotified')}</p> : <Addressees to={inReplyTo} draftKey={draftKey} />)}
        {isOutsider && <JoinToReply post={parent} />}
        {isReplyForbidden && (
          <p class="replies-closed">
            <span class="error" role="alert">
              {participation.threadLocked
                ? t('error.threadLocked')
                : participation.whoMayAnswer === 'EVERYBODY'
                  ? t('threads.limitedByAuthor')
                  : describeReplyControl(participation.whoMayAnswer, channel !== undefined)}
            </span>
            {hasContent && (
              <button class="button small" type="button" onClick={() => onDetach?.(draftKey)}>
                {t('composer.detach')}
              </button>
            )}
          </p>
        )}
        {scheduledAt !== undefined && <DraftSchedule draftKey={draftKey} />}
        <AudienceControl draftKey={draftKey} fixedChannel={fixedChannel} isReply={inReplyTo !== undefined} />
        <footer>
          <AttachButton onFiles={onFiles} />
          <FilePicker class="round-button composer-camera" label={t('media.camera')} from="camera" onFiles={onFiles}>
            <Icon name="camera" />
          </FilePicker>
          <PollToggle draftKey={draftKey} />
          <button
            class="round-button"
            type="button"
            aria-label={t('composer.warning')}
            title={t('composer.warning')}
            aria-pressed={warning !== null}
            onClick={toggleWarning}
          >
            <Icon name="warning" />
          </button>
          <ScheduleToggle draftKey={draftKey} />
          <Counter id={`${id}-left`} text={text} />
          <button class="button main small" type="submit" aria-disabled={!canPost}>
            {scheduledAt === undefined ? postLabel : t('scheduled.submit')}
          </button>
        </footer>
      </div>
    </form>
  );
}

/** Focuses an empty field that appears while the form has focus. */
function focusIfEmpty(field: HTMLInputElement | null): void {
  if (field?.value === '' && field.closest('form')!.contains(document.activeElement)) field.focus();
}
