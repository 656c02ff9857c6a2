import { signal } from '@preact/signals';
import { useMemo } from 'preact/hooks';
import { t } from '../../../base/texts.ts';
import { Form, type FormValues } from '../../../ui/form.tsx';
import { HandleField } from '../../../ui/handle-field.tsx';
import { showToast } from '../../../ui/toast.tsx';
import { Badge } from '../../components/badge.tsx';
import { Empty } from '../../components/empty.tsx';
import { PageHeader } from '../../components/page-header.tsx';
import { PagedList } from '../../components/paged-list.tsx';
import { Query } from '../../components/query.tsx';
import { createPaged } from '../../model/pagination.ts';
import { storeUser, idOfShown } from '../../model/users.ts';
import { navigate, route } from '../../navigation/router.ts';
import type { Failures } from '../../components/people-picker/people-picker.tsx';
import { RevokeLinksField, revokeLinksIfChosen } from '../channel-links/revoke-field.tsx';
import { Inviting } from './inviting.tsx';
import { MemberRow } from './member-row.tsx';
import { channelManagersQuery, channelMembersQuery, setChannelRoleMutation, type ChannelRole } from './operations.generated.ts';
import type { ChannelProps } from './state.ts';
import { viewer } from '../../model/viewer.ts';

const tabs = {
  MEMBER: t('directory.title'),
  REQUESTED: t('channels.requests'),
  INVITED: t('channels.invited'),
  BANNED: t('channels.banned'),
};
type Tab = keyof typeof tabs;

/** The list is a query parameter, because a path of the site has at most two segments. */
export const membersPath = (id: string, tab: Tab = 'MEMBER'): string => `/channels/${id}?people=${tab.toLowerCase()}`;

const enteredHandle = ({ handle = '' }: FormValues): string => handle.trim().replace(/^@/, '');

/** Lists a channel's members. Managers also see requests, invitations and bans. */
export function ChannelMembers(props: ChannelProps) {
  const { id, name, access, viewerRole, requestCount } = props.channel;
  const wanted = route.value.query.get('people')?.toUpperCase();
  const hasTab = (tab: Tab) => tab !== 'REQUESTED' || access === 'APPROVAL' || requestCount > 0 || wanted === tab;
  const shown = viewerRole === 'MANAGER' ? (Object.keys(tabs) as Tab[]).filter(hasTab) : [];
  const tab = shown.find((each) => each === wanted) ?? 'MEMBER';
  return (
    <>
      <PageHeader title={name} hasBack parentPath={`/channels/${id}`} />
      <div
        class="tabs community-tabs channel-tabs"
        role="group"
        aria-label={t('common.people')}
        data-may-post={props.channel.viewerMayPost}
      >
        {(shown.length > 0 ? shown : [tab]).map((each) => (
          <button key={each} type="button" aria-pressed={each === tab} onClick={() => navigate(membersPath(id, each), { replace: true })}>
            {tabs[each]} {each === 'REQUESTED' && <Badge count={requestCount} />}
          </button>
        ))}
      </div>
      <Query key={tab} query={channelManagersQuery} variables={{ id }}>
        {({ channel }) => <People {...props} tab={tab} managerIds={channel?.members.edges.map(({ node }) => node.id) ?? []} />}
      </Query>
    </>
  );
}

function People({ tab, managerIds, ...props }: ChannelProps & { readonly tab: Tab; readonly managerIds: readonly string[] }) {
  const { id, memberCount } = props.channel;
  const needsLogin = !viewer.value && Boolean(memberCount);
  const list = useMemo(() => createPaged(channelMembersQuery, { id, role: tab }, ({ node }) => storeUser(node)), []);
  // Rows are not always mounted, so the roles that were set on this page are kept here.
  const changedRoles = useMemo(() => signal<Readonly<Record<string, ChannelRole>>>({}), []);
  const setRole = async (user: string) => (await props.change(setChannelRoleMutation, { id, user, role: tab })).position;
  const showChanges = async (position: string | null) => {
    await list.reload(position ?? undefined);
    changedRoles.value = {};
  };
  const isListed = (handle: string) => list.pages.peek().some((page) => page.some((user) => user.handle === handle));
  async function invite(handles: readonly string[]): Promise<Failures> {
    const failures = new Map<string, string>();
    let position: string | null = null;
    for (const handle of handles)
      position = (await setRole(idOfShown(handle)).catch(({ message }: Error) => void failures.set(handle, message))) ?? position;
    await showChanges(position);
    const members = handles.filter((handle) => !failures.has(handle) && !isListed(handle));
    if (members.length > 0) showToast(members.map((handle) => t('channels.alreadyJoined', { handle })).join(' '));
    return Object.fromEntries(failures);
  }
  async function ban(entered: FormValues): Promise<void> {
    await showChanges(await setRole(enteredHandle(entered)));
    await revokeLinksIfChosen(id, entered);
  }
  return (
    <>
      {tab === 'INVITED' && <Inviting channelId={id} invite={invite} />}
      {tab === 'BANNED' && (
        <div class="channel-intro">
          <Form submit={t('channels.ban')} kind="danger" onSubmit={ban}>
            <HandleField hint={t('channels.banHint')} autocomplete="off" />
            <RevokeLinksField channelId={id} />
          </Form>
        </div>
      )}
      <PagedList
        label={tabs[tab]}
        list={list}
        keyOf={(user) => user.id}
        renderItem={(user) => (
          <MemberRow
            key={user.id}
            {...props}
            user={user}
            listedAs={tab}
            role={managerIds.includes(user.id) ? 'MANAGER' : tab}
            changedRoles={changedRoles}
          />
        )}
        empty={
          <Empty title={tab === 'REQUESTED' ? t('follows.noRequests') : needsLogin ? t('defaultChannels.logIn') : t('common.noUsers')} />
        }
      />
    </>
  );
}
