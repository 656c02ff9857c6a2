import { useEffect, useState } from 'preact/hooks';
import { siteUrl } from '../../../base/urls.ts';
import { execute } from '../../../base/api.ts';
import { rich, t } from '../../../base/texts.ts';
import { Form } from '../../../ui/form.tsx';
import { mutate } from '../../model/mutate.ts';
import { isViewer, viewer } from '../../model/viewer.ts';
import { PageHeader } from '../../components/page-header.tsx';
import { Empty } from '../../components/empty.tsx';
import { Query, type Reload } from '../../components/query.tsx';
import { AppealCard } from '../decisions/appeal-card.tsx';
import { DecisionForm } from '../decisions/decide.tsx';
import { Handle, MessageField } from '../evidence/text.tsx';
import { AccountOrigin, PostEvidence, UserSummary } from '../evidence/evidence.tsx';
import { RecordEntry, RemovalOf } from '../record/entry.tsx';
import { AccountActions } from '../administration/account-actions.tsx';
import { makeNoteMutation, lookAtCaseMutation, caseQuery, type Case } from './operations.generated.ts';
import { isRemoteHandle } from '../../../../src/text/addresses.ts';
import { ProfileEvidence, ProfileImages } from '../evidence/profile.tsx';
import { Reports } from '../reports/list.tsx';
import { RemovalActions } from '../../content/removals/actions.tsx';
import { HandleHistory } from '../administration/handles.tsx';
import { navigate } from '../../navigation/router.ts';
import { casePath } from '../../identity/roles/role.ts';

interface CaseTarget {
  /** The user's handle or id. */
  readonly handle: string;
  readonly postId: string | null;
}

/** A case about a post or user: the evidence, the decision form and the user's history. */
export function CasePage({ handle, postId }: CaseTarget) {
  const missing = isViewer(handle) || handle === viewer.value?.id ? t('moderation.ownAccount') : t('profile.userNotFound');
  return (
    <>
      <PageHeader title={t('moderation.title')} hasBack />
      <Query query={caseQuery} forbidden={t('moderation.forbidden')} variables={{ handle, postId }}>
        {({ viewerRole, about, moderation: { case: found } }, reload) => {
          if (found === null) return <Empty title={missing} />;
          // Actions name the user by id, because the handle can pass to another account.
          const userId = found.person.id;
          return (
            <div class="mod-page">
              <Reported {...found} reload={reload} />
              <OtherViewers handle={handle} postId={postId} />
              {found.appeals.length > 0 && <h2>{t('appeals.title')}</h2>}
              {found.appeals.map((appeal) => (
                <AppealCard key={appeal.decision.id} appeal={appeal} reload={reload} />
              ))}
              {found.person.role && viewerRole !== 'OPERATOR' ? (
                <p class="mod-hint">{t('moderation.staffAccount')}</p>
              ) : (
                <DecisionForm userId={userId} found={found} rules={about.rules} reload={reload} />
              )}
              <Reports title={t('moderation.otherReports')} reports={found.otherReports} />
              <History userId={userId} postId={found.post?.postId ?? null} person={found.person} reload={reload} />
              <HandleHistory changes={found.person.handleChanges} />
              {!found.person.deleted && !isRemoteHandle(found.person.handle) && (
                <AccountActions
                  userId={userId}
                  person={found.person}
                  isOperator={viewerRole === 'OPERATOR'}
                  reload={reload}
                  onRenamed={() => (handle === userId ? void reload() : navigate(casePath(userId, postId ?? undefined), { replace: true }))}
                />
              )}
            </div>
          );
        }}
      </Query>
    </>
  );
}

function Reported({ person, post, above, quoted, profiles, reports, reload }: Case & { readonly reload: Reload }) {
  const strikes = person.history.filter(({ isStrike }) => isStrike);
  return (
    <>
      <a href={siteUrl(`/@${person.handle}`)}>
        <UserSummary person={person} />
      </a>
      <p class="mod-meta">
        <AccountOrigin person={person} />
        {strikes.length > 0 && <span class="mod-tag severe">{t('moderation.previousActions', { count: strikes.length })}</span>}
      </p>
      {above.map((each) => (
        <PostEvidence key={each.postId} post={each} />
      ))}
      {post && (
        <div class="mod-reported">
          <PostEvidence post={post} />
        </div>
      )}
      {post?.removed && <RemovalActions removal={post.removed} onChange={reload} />}
      {post?.isQuote && <p class="mod-meta">{quoted ? t('moderation.quotedPost') : t('quotes.unavailable')}</p>}
      {quoted && <PostEvidence post={quoted} />}
      {profiles.map((profile, index) => (
        <ProfileEvidence key={index} profile={profile} title={t('moderation.reportedProfile')} />
      ))}
      {(person.avatar ?? person.header) && (
        <details class="mod-quote">
          <summary>{t('moderation.currentImages')}</summary>
          <ProfileImages {...person} />
        </details>
      )}
      <Reports title={t('moderation.reportCount', { count: reports.length })} reports={reports} />
    </>
  );
}

function OtherViewers(target: CaseTarget) {
  const [others, setOthers] = useState<readonly string[]>([]);
  useEffect(() => {
    const poll = () => {
      if (!document.hidden)
        execute(lookAtCaseMutation, target).then(
          ({ lookAtCase }) => setOthers(lookAtCase),
          () => undefined,
        );
    };
    poll();
    const timer = setInterval(poll, 10_000);
    return () => clearInterval(timer);
  }, []);
  return (
    <>
      {others.map((other) => (
        <p key={other} class="mod-hint" role="status">
          {rich('moderation.alsoViewing', { name: <Handle of={other} /> })}
        </p>
      ))}
    </>
  );
}

function History({
  userId,
  person: { history, deleted },
  postId,
  reload,
}: Pick<CaseTarget, 'postId'> & { readonly userId: string; readonly person: Case['person']; readonly reload: Reload }) {
  return (
    <>
      <h2>{t('moderation.history')}</h2>
      {history.length === 0 && <p class="mod-meta">{t('common.empty')}</p>}
      {history.map((entry) => (
        <RecordEntry key={entry.id} entry={entry} where="case">
          {entry.post?.postId !== postId && <RemovalOf entry={entry} />}
        </RecordEntry>
      ))}
      {!deleted && (
        <Form
          submit={t('moderation.addNote')}
          kind=""
          onSubmit={({ words = '' }) => mutate(makeNoteMutation, { handle: userId, words }).then(reload)}
        >
          <MessageField label={t('common.note')} hint={t('moderation.noteHint')} required />
        </Form>
      )}
    </>
  );
}
