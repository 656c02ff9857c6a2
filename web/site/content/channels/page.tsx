import type { ComponentType } from 'preact';
import { useEffect } from 'preact/hooks';
import { rich, t } from '../../../base/texts.ts';
import { siteUrl } from '../../../base/urls.ts';
import { lazy } from '../../../ui/lazy.tsx';
import { Spinner } from '../../../ui/spinner.tsx';
import { Empty } from '../../components/empty.tsx';
import { PageHeader } from '../../components/page-header.tsx';
import { isPhone } from '../../components/screen.ts';
import { UserHandle } from '../../components/user-handle.tsx';
import { viewer } from '../../model/viewer.ts';
import { route } from '../../navigation/router.ts';
import { Composer, Outbox } from '../posts/composer/lazy.tsx';
import { channelInView } from '../posts/composer/open.ts';
import { About } from './about.tsx';
import { toDraftChannel } from './audience.tsx';
import { ChannelMembers } from './members.tsx';
import { ChannelMenu } from './menu.tsx';
import type { Channel } from './operations.generated.ts';
import { canRead, useChannel, type ChannelProps } from './state.ts';
import { channelDraftKey, draftOf, isDraftEmpty } from '../../model/drafts.ts';
import { ReportChannelButton } from './report.tsx';

const ChannelLog = lazy(async () => (await import('../channel-log/page.tsx')).ChannelLog);

/** `Posts` renders the timeline, which belongs to a later area. */
export function ChannelPage({ id, Posts }: { readonly id: string; readonly Posts: ComponentType<ChannelProps> }) {
  const { channel, error, ...actions } = useChannel(id);
  useEffect(() => {
    channelInView.value = channel?.viewerMayPost ? toDraftChannel(channel) : undefined;
    return () => void (channelInView.value = undefined);
  }, [channel]);
  // The key keeps the form mounted and focused if the channel disappears while the viewer is typing.
  const composer = channel !== undefined && <ChannelComposer key="composer" id={id} channel={channel} />;
  if (!channel)
    return (
      <>
        <PageHeader title={t('channels.title')} hasBack parentPath="/channels" />
        {composer}
        {channel === null ? <NotFound id={id} /> : error ? <LoadError message={error.message} retry={actions.reload} /> : <Spinner />}
      </>
    );
  const props = { channel, ...actions };
  if (route.value.query.has('log') && canRead(channel) && channel.viewerRole === 'MANAGER') return <ChannelLog {...props} />;
  if (route.value.query.has('people') && canRead(channel)) return <ChannelMembers {...props} />;
  return (
    <>
      <PageHeader title={channel.name} hasBack parentPath="/channels">
        <div class="head-end" data-may-post={channel.viewerMayPost}>
          <ChannelMenu {...props} />
        </div>
      </PageHeader>
      <About {...props} />
      {composer}
      {viewer.value && <Outbox channelId={id} />}
      {canRead(channel) ? <Posts {...props} /> : <Unreadable channel={channel} />}
    </>
  );
}

/** A phone has the floating button instead. If the viewer can no longer post, it appears on every screen while it has a draft. */
function ChannelComposer({ id, channel }: { readonly id: string; readonly channel: Channel | null }) {
  const draft = draftOf(channelDraftKey(id));
  const mayPost = channel?.viewerMayPost === true;
  const target = channel ? toDraftChannel(channel) : draft.channel;
  if (!target || (mayPost ? isPhone.value : isDraftEmpty(draft))) return null;
  return (
    <div class="home-composer">
      <Composer channel={target} obstacle={mayPost ? undefined : t('composer.channelUnavailable')} />
    </div>
  );
}

function Unreadable({ channel: { status, viewerRole, suspendedBy } }: { readonly channel: Channel }) {
  if (status === 'SUSPENDED')
    return (
      <Empty title={t('channels.suspendedTitle')} text={t('channels.suspendedHint')}>
        {suspendedBy && <p>{rich('channels.suspendedBy', { name: <UserHandle handle={suspendedBy} /> })}</p>}
        {viewerRole === 'MANAGER' && (
          <a class="button small" href={siteUrl('/standing')}>
            {t('channelCases.seeDecision')}
          </a>
        )}
        <OwnPostsLink />
      </Empty>
    );
  return (
    <Empty
      title={viewerRole === 'BANNED' ? t('channels.bannedTitle') : t('channels.privateTitle')}
      text={viewerRole === 'BANNED' ? t('channels.bannedHint') : t('channels.privateHint')}
    >
      {(viewerRole === 'NONE' || viewerRole === 'BANNED') && <OwnPostsLink />}
    </Empty>
  );
}

function NotFound({ id }: { readonly id: string }) {
  return (
    <Empty title={t('channels.notFound')} text={t('channels.notFoundHint')}>
      {viewer.value ? (
        <OwnPostsLink />
      ) : (
        <a class="button main" href={siteUrl('/login')}>
          {t('login.logIn')}
        </a>
      )}
      {viewer.value && <ReportChannelButton id={id} />}
    </Empty>
  );
}

function OwnPostsLink() {
  if (!viewer.value) return null;
  return (
    <a class="button small" href={siteUrl('/channels/posts')}>
      {t('channels.ownPosts')}
    </a>
  );
}

function LoadError({ message, retry }: { readonly message: string; readonly retry: () => Promise<void> }) {
  return (
    <div class="list-end" role="alert">
      <p>{message}</p>
      <button class="button" type="button" onClick={() => void retry()}>
        {t('common.retry')}
      </button>
    </div>
  );
}
