import type { ComponentChildren } from 'preact';
import { t } from '../../../base/texts.ts';
import { siteUrl } from '../../../base/urls.ts';
import { Empty } from '../../components/empty.tsx';
import { PageHeader } from '../../components/page-header.tsx';
import { Query, type Reload } from '../../components/query.tsx';
import { casePath } from '../../identity/roles/role.ts';
import { AppealCard } from '../decisions/appeal-card.tsx';
import { UserSummary } from '../evidence/evidence.tsx';
import { ProfileEvidence } from '../evidence/profile.tsx';
import { RecordEntry } from '../record/entry.tsx';
import { Reports } from '../reports/list.tsx';
import { ChannelDecisionForm } from './decide.tsx';
import { channelCaseQuery, type ChannelCase } from './operations.generated.ts';
import { ChannelSummary } from './summary.tsx';
import { Ownership } from './ownership.tsx';
import type { ModeratedUser } from '../evidence/fragments.generated.ts';

/** A case about a channel: what was reported, who manages it, the decision form and its history. */
export function ChannelCasePage({ id }: { readonly id: string }) {
  return (
    <>
      <PageHeader title={t('moderation.title')} hasBack />
      <Query query={channelCaseQuery} forbidden={t('moderation.forbidden')} variables={{ id }}>
        {({ about, moderation: { channelCase: found } }, reload) =>
          found === null ? (
            <Empty title={t('channels.notFound')} />
          ) : (
            <div class="mod-page">
              <Reported found={found} reload={reload} />
              {found.appeals.length > 0 && <h2>{t('appeals.title')}</h2>}
              {found.appeals.map((appeal) => (
                <AppealCard key={appeal.decision.id} appeal={appeal} reload={reload} />
              ))}
              {found.viewerIsManager && <p class="mod-hint">{t('channelCases.ownChannel')}</p>}
              {(found.status !== 'DELETED' || found.reports.length > 0) && <ChannelDecisionForm found={found} rules={about.rules} />}
              <h2>{t('moderation.history')}</h2>
              {found.history.length === 0 && <p class="mod-meta">{t('common.empty')}</p>}
              {found.history.map((entry) => (
                <RecordEntry key={entry.id} entry={entry} where="case" />
              ))}
            </div>
          )
        }
      </Query>
    </>
  );
}

function Reported({ found, reload }: { readonly found: ChannelCase; readonly reload: Reload }) {
  const { id, name, description, picture, status, profiles, reports, managers, formerManagers } = found;
  const isShown = profiles.some((each) => each.name === name && each.bio === description && each.avatar?.url === picture?.url);
  const present = { name, bio: description, fields: [], avatar: picture, header: null };
  return (
    <>
      {status === 'DELETED' ? (
        <ChannelSummary {...found} />
      ) : (
        <a href={siteUrl(`/channels/${id}`)}>
          <ChannelSummary {...found} />
        </a>
      )}
      {profiles.map((profile, index) => (
        <ProfileEvidence key={index} profile={profile} title={t('channelCases.reportedProfile')} />
      ))}
      {status !== 'DELETED' && !isShown && <ProfileEvidence profile={present} title={t('channelCases.presentProfile')} />}
      <Reports title={t('moderation.reportCount', { count: reports.length })} reports={reports} />
      <Accounts
        title={t('channelCases.managers')}
        people={managers}
        renderAfter={(person) => <Ownership found={found} person={person} reload={reload} />}
      />
      {status !== 'DELETED' && managers.length === 0 && <p class="mod-meta">{t('channelCases.noManagers')}</p>}
      <Accounts title={t('channelCases.formerManagers')} people={formerManagers} />
    </>
  );
}

interface AccountsProps {
  readonly title: string;
  readonly people: readonly ModeratedUser[];
  readonly renderAfter?: (person: ModeratedUser) => ComponentChildren;
}

function Accounts({ title, people, renderAfter }: AccountsProps) {
  return (
    <>
      {people.length > 0 && <h2>{title}</h2>}
      {people.map((person) => (
        <div key={person.handle} class="mod-row mod-account">
          <a href={siteUrl(casePath(person.id))}>
            <UserSummary person={person} />
          </a>
          {renderAfter?.(person)}
        </div>
      ))}
    </>
  );
}
