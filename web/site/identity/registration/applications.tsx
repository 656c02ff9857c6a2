import { useEffect, useState } from 'preact/hooks';
import { t } from '../../../base/texts.ts';
import { fullTime, Time } from '../../../ui/time.tsx';
import { Query } from '../../components/query.tsx';
import { reportOutcome } from './actions.ts';
import {
  refuseApplicationsMutation,
  refuseApplicationMutation,
  approveApplicationMutation,
  applicationsQuery,
  type ApplicationsQuery,
} from './operations.generated.ts';
import { mutateOnce } from '../../model/mutate.ts';

const pageSize = 50;

/** The extra entry shows whether there is another page. */
const first = pageSize + 1;

type Application = ApplicationsQuery['applications'][number];

interface PageProps extends ApplicationsQuery {
  readonly onChange: () => void;
  readonly onNext: (cursor: string) => void;
  /** Undefined on the first page. */
  readonly onPrevious: (() => void) | undefined;
}

interface CardProps extends Application {
  readonly isSelected: boolean;
  readonly onToggle: (() => void) | undefined;
  readonly onChange: () => void;
}

/** The pending requests to join, one page at a time. */
export function Applications() {
  const [cursors, setCursors] = useState<readonly string[]>([]);
  const after = cursors.at(-1);
  return (
    <section>
      <h2>{t('registration.requests')}</h2>
      <Query key={after ?? ''} query={applicationsQuery} variables={{ first, after }}>
        {(pending, reload) => (
          <Page
            {...pending}
            onChange={() => void reload()}
            onNext={(cursor) => setCursors([...cursors, cursor])}
            onPrevious={after === undefined ? undefined : () => setCursors(cursors.slice(0, -1))}
          />
        )}
      </Query>
    </section>
  );
}

function Page({ applications, applicationCount, onChange, onNext, onPrevious }: PageProps) {
  const [checked, setChecked] = useState<readonly string[]>([]);
  const shown = applications.slice(0, pageSize);
  const ids = shown.map(({ id }) => id);
  const selected = ids.filter((id) => checked.includes(id));
  const areAllSelected = selected.length === ids.length;
  const toggle = (id: string) => setChecked(selected.includes(id) ? selected.filter((other) => other !== id) : [...selected, id]);
  useEffect(() => {
    if (shown.length === 0) onPrevious?.();
  }, [shown.length]);
  if (applicationCount === 0) return <p>{t('follows.noRequests')}</p>;
  return (
    <>
      {applicationCount > 1 && (
        <div class="registration-toolbar">
          <label class="registration-select">
            <input type="checkbox" checked={areAllSelected} onChange={() => setChecked(areAllSelected ? [] : ids)} />
            {t('registration.selectAll')}
          </label>
          <small>{t('registration.selected', { selected: selected.length, total: applicationCount })}</small>
          <div class="about-row">
            <button
              class="button danger small"
              type="button"
              aria-disabled={selected.length === 0}
              onClick={() =>
                selected.length > 0 &&
                reportOutcome(mutateOnce(refuseApplicationsMutation, { ids: selected }), t('registration.declinedMany'), onChange)
              }
            >
              {t('registration.declineSelected')}
            </button>
            {onPrevious && (
              <button class="button small" type="button" onClick={onPrevious}>
                {t('registration.previousPage')}
              </button>
            )}
            {applications.length > pageSize && (
              <button class="button small" type="button" onClick={() => onNext(shown.at(-1)!.cursor)}>
                {t('registration.nextPage')}
              </button>
            )}
          </div>
        </div>
      )}
      {shown.map((each) => (
        <ApplicationCard
          key={each.id}
          {...each}
          isSelected={selected.includes(each.id)}
          onToggle={applicationCount > 1 ? () => toggle(each.id) : undefined}
          onChange={onChange}
        />
      ))}
    </>
  );
}

function ApplicationCard({ id, handle, name, reason, createdAt, refusedAt, isSelected, onToggle, onChange }: CardProps) {
  return (
    <article class="card registration-card" aria-label={`@${handle}`}>
      <label class="registration-select">
        {onToggle && <input type="checkbox" checked={isSelected} onChange={onToggle} />}
        <span>
          <b>
            <bdi>{name}</bdi>
          </b>{' '}
          <small>
            <bdi>@{handle}</bdi> · <Time at={createdAt} />
          </small>
        </span>
      </label>
      <p class="site-text" dir="auto">
        {reason}
      </p>
      {refusedAt && <small>{t('registration.declinedBefore', { time: fullTime(refusedAt) })}</small>}
      <div class="about-row">
        <button
          class="button main small"
          type="button"
          onClick={() => reportOutcome(mutateOnce(approveApplicationMutation, { id }), t('registration.approved', { handle }), onChange)}
        >
          {t('registration.approve')}
        </button>
        <button
          class="button danger small"
          type="button"
          onClick={() => reportOutcome(mutateOnce(refuseApplicationMutation, { id }), t('registration.declined'), onChange)}
        >
          {t('common.decline')}
        </button>
      </div>
    </article>
  );
}
