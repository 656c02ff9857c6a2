import { t } from '../../../../base/texts.ts';
import { draftOf, isDraftEmpty } from '../../../model/drafts.ts';
import { markFailed, outbox, discardDraft, type PendingPost } from '../../../model/outbox.ts';
import { toCreatePostInput } from '../publish.ts';
import { uploadOf } from '../../../instance/media/uploads.ts';
import { Thumbnail } from '../../../instance/media/attachments.tsx';
import { UserAvatar } from '../../../components/user-avatar.tsx';
import { ChannelLabel } from '../../channels/label.tsx';
import { editFailedPost } from './open.ts';
import { useStrandedDrafts } from './stranded-drafts.ts';
import { viewer } from '../../../model/viewer.ts';

/** Lists pending posts. With `parentIds`, it lists only replies to those posts, and with `channelId`, only the posts in that channel. */
export function Outbox({ parentIds, channelId }: { readonly parentIds?: readonly string[]; readonly channelId?: string }) {
  const pendingPosts = outbox.value.filter(
    ({ input }) =>
      (parentIds === undefined || parentIds.includes(input.inReplyTo!)) && (channelId === undefined || input.channel === channelId),
  );
  return (
    <>
      {pendingPosts.map((pending) => (
        <PendingPostRow key={pending.commandId} pending={pending} />
      ))}
    </>
  );
}

export function StrandedDrafts() {
  return (
    <>
      {useStrandedDrafts().map((pending) => (
        <PendingPostRow key={pending.commandId} pending={pending} />
      ))}
    </>
  );
}

function PendingPostRow({ pending }: { readonly pending: PendingPost }) {
  const { commandId, input, refusal } = pending;
  const draft = draftOf(commandId);
  const { text, pictures = [] } = isDraftEmpty(draft) ? { ...pending, ...input } : draft;
  const { channel } = isDraftEmpty(draft) ? pending : draft;
  const further = (isDraftEmpty(draft) ? pending.further?.map((next) => next.text) : draft.further) ?? [];
  const delay = pictures.map(({ key }) => uploadOf(key)).find((upload) => upload.state === 'waiting');
  return (
    <article class={`post waiting${refusal === undefined ? '' : ' rejected'}`}>
      <UserAvatar handle={viewer.value?.handle ?? ''} />
      <div>
        {channel && <ChannelLabel channel={channel} isPrivate={channel.isPrivate} />}
        <p class="post-text" dir="auto">
          {[text, ...further].join('\n\n')}
        </p>
        {pictures.length > 0 && (
          <div class="thumbnails">
            {pictures.map((image, index) => (
              <Thumbnail key={image.key} image={image} number={index + 1} />
            ))}
          </div>
        )}
        <p class="waiting-status" role="status">
          <span>{refusal ?? (delay ? `${delay.why} ${t('connection.retrying')}` : t('composer.sending'))}</span>
          {refusal === undefined && !toCreatePostInput(pending) && (
            <button class="button small" type="button" onClick={() => markFailed(pending, t('composer.notPosted'))}>
              {t('composer.stop')}
            </button>
          )}
          {refusal !== undefined && (
            <>
              <button class="button small" type="button" onClick={() => editFailedPost(pending)}>
                {t('common.edit')}
              </button>
              <button class="button small" type="button" onClick={() => discardDraft(commandId)}>
                {t('common.delete')}
              </button>
            </>
          )}
        </p>
      </div>
    </article>
  );
}
