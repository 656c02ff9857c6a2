import { useState } from 'preact/hooks';
import { to } from '../../../base/urls.ts';
import { t } from '../../../base/texts.ts';
import { Form } from '../../../ui/form.tsx';
import { HandleField } from '../../../ui/handle-field.tsx';
import { isViewer } from '../../model/viewer.ts';
import { Head } from '../../components/head.tsx';
import { go, place } from '../../navigation/router.ts';
import { Empty } from '../../components/empty.tsx';
import { Asked } from '../../components/query.tsx';
import { CasePage } from './case.tsx';
import { documents, recordPageSize } from '../record/documents.ts';
import type { Entry, Person } from '../record/documents.ts';
import { casePath, role } from '../account-status/alerts.tsx';
import { RecordEntry, Who } from '../record/entry.tsx';
import { Queue } from './queue.tsx';

const tabs = [
  { path: '/moderation', name: 'Queue', View: Queue },
  { path: '/moderation/record', name: 'Record', View: RecordPage },
  { path: '/moderation/people', name: 'People', View: People },
] as const;

/** Where moderators work. */
export function Desk() {
  const { path, query, key } = place.value;
  if (path === '/moderation/case') return <CasePage key={key} handle={query.get('handle') ?? ''} postId={query.get('post')} />;
  const chosen = tabs.find((tab) => tab.path === path) ?? tabs[0];
  return (
    <>
      <Head title={t('Moderation')} />
      <div class="tabs" role="group" aria-label={t('Moderation')}>
        {tabs.map((tab) => (
          <button key={tab.path} type="button" aria-pressed={tab === chosen} onClick={() => go(tab.path, { replace: true })}>
            {t(tab.name)}
          </button>
        ))}
      </div>
      <div class="mod-page">
        <chosen.View />
        {role.value && chosen.View !== RecordPage && <SiteLinks />}
      </div>
    </>
  );
}

function SiteLinks() {
  return (
    <div class="mod-row mod-foot">
      <a class="button" href={to('/settings/joining')}>
        {t('Invitations and requests')}
      </a>
      {role.value === 'OPERATOR' && (
        <a class="button" href={to('/settings/site')}>
          {t('Edit the site')}
        </a>
      )}
    </div>
  );
}

function RecordPage({ after }: { readonly after?: string }) {
  const [goesOn, setGoesOn] = useState(false);
  return (
    <Asked<{ moderation: { record: Entry[] } }> query={documents.record} forbidden={t('This page is for moderators')} variables={{ after }}>
      {({ moderation: { record } }) => (
        <>
          {record.length === 0 && !after && <Empty title={t('Nothing so far')} />}
          {record.map((entry) => (
            <RecordEntry key={entry.id} entry={entry} where="record" />
          ))}
          {goesOn && <RecordPage after={record.at(-1)!.id} />}
          {!goesOn && record.length === recordPageSize && (
            <button class="button" type="button" onClick={() => setGoesOn(true)}>
              {t('Older entries')}
            </button>
          )}
        </>
      )}
    </Asked>
  );
}

function People() {
  return (
    <Asked<{ moderation: { staff: Person[] } }> query={documents.staff} forbidden={t('This page is for moderators')}>
      {({ moderation: { staff } }) => (
        <>
          <Form submit={t('Look up')} onSubmit={async ({ handle = '' }) => go(casePath(handle.trim()))}>
            <HandleField autocomplete="off" hint={t('For their history, measures, or a link for a new password.')} />
          </Form>
          <h2>{t('Who moderates')}</h2>
          {role.value === 'OPERATOR' && <p class="mod-meta">{t('To make somebody a moderator, look them up.')}</p>}
          {staff.map((person) => (
            <a key={person.handle} class="card" href={to(isViewer(person.handle) ? '/standing' : casePath(person.handle))}>
              <Who person={person} />
            </a>
          ))}
        </>
      )}
    </Asked>
  );
}
