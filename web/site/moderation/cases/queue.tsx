import { useEffect, useState } from 'preact/hooks';
import { to } from '../../../base/urls.ts';
import type { ApiError } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { Dialog } from '../../../ui/dialog.tsx';
import { Form } from '../../../ui/form.tsx';
import { Time } from '../../../ui/time.tsx';
import { say } from '../../../ui/toast.tsx';
import { mutate } from '../../model/mutate.ts';
import { Empty } from '../../components/empty.tsx';
import { Asked } from '../../components/query.tsx';
import type { Reload } from '../../components/query.tsx';
import { documents } from '../record/documents.ts';
import type { Appeal, QueuedCase } from '../record/documents.ts';
import { casePath, waiting } from '../account-status/alerts.tsx';
import { Handle, RecordEntry, Who, Words, WordsField } from '../record/entry.tsx';
import type { Entered } from '../record/entry.tsx';

interface Queued {
  readonly waiting: number;
  readonly cases: readonly QueuedCase[];
  readonly appeals: readonly Appeal[];
}

type Application = Readonly<Record<'id' | 'handle' | 'reason' | 'createdAt', string>>;

interface QueueData {
  readonly moderation: Queued;
  readonly applications: readonly Application[];
}

export function Queue() {
  return (
    <Asked<QueueData> query={documents.queue} forbidden={t('This page is for moderators')}>
      {(data, reload) => <Lists {...data} reload={reload} />}
    </Asked>
  );
}

function Lists({ moderation: queued, applications, reload }: QueueData & { readonly reload: Reload }) {
  const { cases, appeals } = queued;
  // The list and the number in the rail keep each other fresh.
  useEffect(() => {
    waiting.value = queued.waiting;
    return waiting.subscribe((count) => void (count !== queued.waiting && reload()));
  }, [queued]);
  if (queued.waiting === 0 && appeals.length === 0) return <Empty title={t('Nothing is waiting')} />;
  return (
    <>
      {cases.map((each) => (
        <CaseCard key={each.post?.postId ?? each.person.handle} {...each} />
      ))}
      {applications.map((application) => (
        <ApplicationCard key={application.id} {...application} />
      ))}
      {appeals.length > 0 && <h2>{t('Appeals')}</h2>}
      {appeals.map((appeal) => (
        <AppealCard key={appeal.decision.id} appeal={appeal} reload={reload} />
      ))}
    </>
  );
}

function CaseCard({ person, post, reports }: QueuedCase) {
  const [first] = reports;
  return (
    <a class="card mod-card" href={to(casePath(person.handle, post?.postId))}>
      <Who person={person} />
      {post && (
        <div class="mod-quote">
          <Words text={post.text || t('Pictures: {count}', { count: post.pictures.length })} />
        </div>
      )}
      <p class="mod-meta">
        <span class="mod-tag">{t('Reports: {count}', { count: reports.length })}</span>
        {post?.isMessage && <span class="mod-tag">{t('Private message')}</span>}
        {first && <Time at={first.at} />}
      </p>
      <Words text={first?.reason ?? ''} />
    </a>
  );
}

function ApplicationCard({ handle, reason, createdAt }: Application) {
  return (
    <a class="card mod-card" href={to('/settings/joining')}>
      <p class="mod-meta">
        <span class="mod-tag">{t('Request to join')}</span> <Handle of={handle} /> <Time at={createdAt} />
      </p>
      <Words text={reason} />
    </a>
  );
}

function AppealCard({ appeal, reload }: { readonly appeal: Appeal; readonly reload: Reload }) {
  const [granted, setGranted] = useState<boolean>();
  const { handle, decisionId, measures } = appeal.decision;
  const answer = async ({ words }: Entered) => {
    try {
      await mutate(documents.answerAppeal, { handle, decisionId, granted, words });
      say(granted ? t('Decision taken back') : t('Decision kept'));
    } catch (error) {
      if ((error as ApiError).code !== 'already-decided') throw error;
      say((error as ApiError).message, { text: t('History'), href: to(casePath(handle)) });
    }
    setGranted(undefined);
    await reload();
  };
  const [takeBack, keep] = [t('Take the decision back'), t('Keep the decision')];
  return (
    <RecordEntry entry={{ ...appeal.decision, appeal: null }} where="record">
      <div class="mod-hint">
        <b>{t('Appeal')}</b> · <Time at={appeal.at} />
        <Words text={appeal.words} />
      </div>
      {appeal.viewerMayDecide ? (
        <div class="mod-row">
          <button class="button" type="button" onClick={() => setGranted(true)}>
            {takeBack}
          </button>
          <button class="button" type="button" onClick={() => setGranted(false)}>
            {keep}
          </button>
        </div>
      ) : (
        <p class="mod-meta">{t('Another staff member has to decide this appeal.')}</p>
      )}
      {granted !== undefined && (
        <Dialog title={t('Appeal')} onClose={() => setGranted(undefined)}>
          <Form submit={granted ? takeBack : keep} onSubmit={answer}>
            {granted && measures.includes('DELETE') && <p>{t('A deleted post does not come back.')}</p>}
            <WordsField label={t('Words for the person')} hint={t('Your name is not shown.')} />
          </Form>
        </Dialog>
      )}
    </RecordEntry>
  );
}
