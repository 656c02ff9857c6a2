import { useEffect } from 'preact/hooks';
import { siteUrl } from '../../../base/urls.ts';
import { t } from '../../../base/texts.ts';
import { Time } from '../../../ui/time.tsx';
import { Empty } from '../../components/empty.tsx';
import { Query, type Reload } from '../../components/query.tsx';
import { casePath } from '../../identity/roles/role.ts';
import { queueLength } from '../account-status/live.ts';
import { Handle, PlainText } from '../evidence/text.tsx';
import { formatData, UserSummary } from '../evidence/evidence.tsx';
import { AppealCard } from '../decisions/appeal-card.tsx';
import { queueQuery, type QueuedCase, type QueueQuery } from './operations.generated.ts';
import { ChannelCaseCard } from '../channel-cases/summary.tsx';

type Application = QueueQuery['applications'][number];

export function Queue() {
  return (
    <Query query={queueQuery} forbidden={t('moderation.forbidden')}>
      {(data, reload) => <Lists {...data} reload={reload} />}
    </Query>
  );
}

function Lists({ moderation: queued, applications, reload }: QueueQuery & { readonly reload: Reload }) {
  const { cases, channelCases, appeals } = queued;
  // Keep the list and the navigation badge in sync.
  useEffect(() => {
    queueLength.value = queued.waiting;
    return queueLength.subscribe((count) => void (count !== queued.waiting && reload()));
  }, [queued]);
  if (queued.waiting === 0 && appeals.length === 0) return <Empty title={t('moderation.queueEmpty')} />;
  return (
    <>
      {cases.map((each) => (
        <CaseCard key={each.post?.postId ?? each.person.id} {...each} />
      ))}
      {channelCases.map((each) => (
        <ChannelCaseCard key={each.id} {...each} />
      ))}
      {applications.map((application) => (
        <ApplicationCard key={application.id} {...application} />
      ))}
      {appeals.length > 0 && <h2>{t('appeals.title')}</h2>}
      {appeals.map((appeal) => (
        <AppealCard key={appeal.decision.id} appeal={appeal} reload={reload} />
      ))}
    </>
  );
}

function CaseCard({ person, post, reports }: QueuedCase) {
  const [first] = reports;
  return (
    <a class="card mod-card" href={siteUrl(casePath(person.id, post?.postId))}>
      <UserSummary person={person} />
      {post && (
        <div class="mod-quote">
          <PlainText text={post.text || formatData(post.data) || t('moderation.imageCount', { count: post.pictures.length })} />
        </div>
      )}
      <p class="mod-meta">
        <span class="mod-tag">{t('moderation.reportCount', { count: reports.length })}</span>
        {post?.isMessage && <span class="mod-tag">{t('moderation.directMessage')}</span>}
        {first && <Time at={first.at} />}
      </p>
      <PlainText text={first?.reason ?? ''} />
    </a>
  );
}

function ApplicationCard({ handle, reason, createdAt }: Application) {
  return (
    <a class="card mod-card" href={siteUrl('/settings/joining')}>
      <p class="mod-meta">
        <span class="mod-tag">{t('registration.request')}</span> <Handle of={handle} /> <Time at={createdAt} />
      </p>
      <PlainText text={reason} />
    </a>
  );
}
