import { useState } from 'preact/hooks';
import { t, translateServerMessage } from '../../../base/texts.ts';
import { Dialog } from '../../../ui/dialog.tsx';
import { Form } from '../../../ui/form.tsx';
import { fullTime } from '../../../ui/time.tsx';
import { Empty } from '../../components/empty.tsx';
import { PageHeader } from '../../components/page-header.tsx';
import { Query, type Reload } from '../../components/query.tsx';
import { Gallery } from '../../instance/media/gallery.tsx';
import { mutate } from '../../model/mutate.ts';
import { cancelScheduledPostMutation, scheduledPostsQuery, type ScheduledPost } from './operations.generated.ts';
import { ChannelLabel } from '../channels/label.tsx';
import { scheduledCount } from './send.ts';
import './scheduled.css';
import { EditForm } from './edit-form.tsx';

interface RowProps {
  readonly post: ScheduledPost;
  readonly onChanged: Reload;
}

export function ScheduledPosts() {
  return (
    <>
      <PageHeader title={t('scheduled.title')} hasBack />
      <Query key={scheduledCount.value} query={scheduledPostsQuery}>
        {({ scheduledPosts }, reload) =>
          scheduledPosts.length === 0 ? (
            <Empty title={t('scheduled.empty')} text={t('scheduled.emptyHint')} />
          ) : (
            scheduledPosts.map((post) => <Row key={post.id} post={post} onChanged={reload} />)
          )
        }
      </Query>
    </>
  );
}

function Row({ post, onChanged }: RowProps) {
  const { id, scheduledAt, text, contentWarning, visibility, channel, poll, media, inReplyTo, quotedPost, failure } = post;
  const [dialog, setDialog] = useState<'edit' | 'delete'>();
  const close = () => setDialog(undefined);
  return (
    <article class="scheduled-post">
      <header>
        <time dateTime={scheduledAt}>{fullTime(scheduledAt)}</time>
        {!channel && visibility !== 'PUBLIC' && <span>{visibility === 'UNLISTED' ? t('posts.unlisted') : t('posts.followersOnly')}</span>}
        {inReplyTo && <span>{t('composer.replyTo', { name: inReplyTo.author.name })}</span>}
      </header>
      {channel && <ChannelLabel channel={channel} isPrivate={channel.access !== 'OPEN'} />}
      {failure && <p class="error">{t('scheduled.failed', { reason: describeFailure(failure) })}</p>}
      {contentWarning && <b dir="auto">{contentWarning}</b>}
      <p dir="auto">{text}</p>
      {poll && (
        <ul dir="auto">
          {poll.options.map((option) => (
            <li key={option}>{option}</li>
          ))}
        </ul>
      )}
      {media.length > 0 && <Gallery media={media} isHidden={false} isFullSize={false} onShow={() => undefined} />}
      {quotedPost && <a href={quotedPost.url}>{t('scheduled.quoted')}</a>}
      <footer>
        <button class="button small" type="button" onClick={() => setDialog('edit')}>
          {t('common.edit')}
        </button>
        <button class="button small" type="button" onClick={() => setDialog('delete')}>
          {t('common.delete')}
        </button>
      </footer>
      {dialog === 'edit' && (
        <Dialog title={t('scheduled.edit')} onClose={close}>
          <EditForm post={post} onSaved={() => onChanged().then(close)} />
        </Dialog>
      )}
      {dialog === 'delete' && (
        <Dialog title={t('posts.confirmDelete')} onClose={close}>
          <Form submit={t('common.delete')} kind="danger" onSubmit={() => mutate(cancelScheduledPostMutation, { id }).then(onChanged)}>
            <blockquote class="post-excerpt" dir="auto">
              {text}
            </blockquote>
          </Form>
        </Dialog>
      )}
    </article>
  );
}

function describeFailure(failure: NonNullable<ScheduledPost['failure']>): string {
  if (failure.code === 'post-not-found') return t('scheduled.targetUnavailable');
  return failure.code === 'account-suspended' ? t('scheduled.wasSuspended') : translateServerMessage(failure);
}
