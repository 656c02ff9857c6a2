import { useState } from 'preact/hooks';
import { t } from '../../base/texts.ts';
import { Form } from '../../parts/form.tsx';
import { fullTime, Time } from '../../parts/time.tsx';
import { say } from '../../parts/toast.tsx';
import type { AboutAndRole } from '../about/about.tsx';
import { Asked } from '../views/asked.tsx';
import { send } from '../data/mutate.ts';
import { Head } from '../head.tsx';
import { copy } from '../post/copy.ts';
import { whoMayJoin } from './ways.ts';
import type { Way } from './ways.ts';
import '../about/about.css';
import './joining.css';

const query = `{ viewerRole about { joining }
  invitations { code url note uses used expiresAt }
  applications(first: 50) { id handle name reason createdAt refusedAt } }`;

const mutation = (name: string, argument: string, type: string) => (value: unknown) =>
  send(`mutation ($value: ${type}!) { result: ${name}(${argument}: $value) { userErrors { code message } } }`, { value });
const setJoining = mutation('setJoining', 'way', 'Joining');
const createInvitation = mutation('createInvitation', 'input', 'CreateInvitationInput');
const endInvitation = mutation('endInvitation', 'code', 'String');
const approve = mutation('approveApplication', 'id', 'ID');
const refuse = mutation('refuseApplication', 'id', 'ID');

interface Invitation {
  readonly code: string;
  readonly url: string;
  readonly note: string;
  readonly uses: number;
  readonly used: number;
  readonly expiresAt: string;
}

interface Application {
  readonly id: string;
  readonly handle: string;
  readonly name: string;
  readonly reason: string;
  readonly createdAt: string;
  readonly refusedAt: string | null;
}

interface Door extends Pick<AboutAndRole, 'viewerRole'> {
  readonly about: { readonly joining: Way };
  readonly invitations: readonly Invitation[];
  readonly applications: readonly Application[];
}

interface Changing {
  readonly onChange: () => void;
}

const wayNames: Readonly<Record<Way, string>> = {
  OPEN: t('Open to all'),
  INVITED: t('By invitation'),
  APPROVAL: t('By approval'),
  CLOSED: t('Closed to all'),
};

/** For operators and moderators. */
export function ManageJoining() {
  return (
    <>
      <Head title={t('Invitations and requests')} hasBack />
      <Asked<Door> query={query}>
        {({ viewerRole, about: { joining }, invitations, applications }, onChange) => (
          <div class="about">
            {(joining === 'APPROVAL' || applications.length > 0) && (
              <section>
                <h2>{t('Requests to join')}</h2>
                {applications.length === 0 && <p>{t('Nobody is waiting.')}</p>}
                {applications.map((each) => (
                  <ApplicationCard key={each.id} {...each} onChange={onChange} />
                ))}
              </section>
            )}
            <section>
              <h2>{t('Who may join')}</h2>
              {viewerRole === 'OPERATOR' ? <Ways way={joining} onChange={onChange} /> : <p>{whoMayJoin[joining]}</p>}
            </section>
            <section>
              <h2>{t('Invitations')}</h2>
              {joining === 'CLOSED' && <p class="joining-note">{t('While the site is closed, invitations let nobody in.')}</p>}
              <NewInvitation onChange={onChange} />
              {invitations.map((each) => (
                <InvitationCard key={each.code} {...each} onChange={onChange} />
              ))}
            </section>
          </div>
        )}
      </Asked>
    </>
  );
}

/** It takes a button: arrow keys pass "open" on their way. */
function Ways({ way, onChange }: Changing & { readonly way: Way }) {
  const [chosen, choose] = useState(way);
  return (
    <>
      <div class="joining-ways" role="radiogroup" aria-label={t('Who may join')}>
        {(Object.keys(wayNames) as Way[]).map((each) => (
          <label key={each}>
            <input type="radio" name="way" checked={each === chosen} onChange={() => choose(each)} />
            <b>{wayNames[each]}</b>
            <small>{whoMayJoin[each]}</small>
          </label>
        ))}
      </div>
      <div>
        <button
          class="button main"
          type="button"
          aria-disabled={chosen === way}
          onClick={() => chosen !== way && tell(setJoining(chosen), whoMayJoin[chosen], onChange)}
        >
          {t('Save')}
        </button>
      </div>
    </>
  );
}

function ApplicationCard({ id, handle, name, reason, createdAt, refusedAt, onChange }: Application & Changing) {
  return (
    <article class="card joining-card" aria-label={`@${handle}`}>
      <p>
        <b>
          <bdi>{name}</bdi>
        </b>{' '}
        <small>
          <bdi>@{handle}</bdi> · <Time at={createdAt} />
        </small>
      </p>
      <p class="site-text" dir="auto">
        {reason}
      </p>
      {refusedAt && <small>{t('Declined before: {time}', { time: fullTime(refusedAt) })}</small>}
      <div class="about-row">
        <button
          class="button main small"
          type="button"
          onClick={() => tell(approve(id), t('@{handle} can log in now.', { handle }), onChange)}
        >
          {t('Let in')}
        </button>
        <button class="button danger small" type="button" onClick={() => tell(refuse(id), t('The request is declined.'), onChange)}>
          {t('Decline')}
        </button>
      </div>
    </article>
  );
}

function NewInvitation({ onChange }: Changing) {
  const create = async ({ note, uses, days }: Readonly<Record<string, string>>) => {
    await createInvitation({ note, uses: Number(uses), days: Number(days) });
    onChange();
  };
  return (
    <Form submit={t('Make a link')} kind="" onSubmit={create}>
      <label class="field">
        <span>{t('Whom it is for')}</span>
        <input class="input" name="note" dir="auto" autocomplete="off" />
      </label>
      <div class="joining-numbers">
        <label class="field">
          <span>{t('How many people')}</span>
          <input class="input" name="uses" type="number" required min={1} defaultValue="1" />
        </label>
        <label class="field">
          <span>{t('How many days')}</span>
          <input class="input" name="days" type="number" required min={1} defaultValue="7" />
        </label>
      </div>
    </Form>
  );
}

function InvitationCard({ code, url, note, uses, used, expiresAt, onChange }: Invitation & Changing) {
  return (
    <article class="card joining-card">
      {note && (
        <h3>
          <bdi>{note}</bdi>
        </h3>
      )}
      <code dir="ltr">{url}</code>
      <small>{t('Used: {used} of {uses} · Ends: {time}', { used, uses, time: fullTime(expiresAt) })}</small>
      <div class="about-row">
        <button class="button main small" type="button" onClick={() => void copy(url)}>
          {t('Copy link')}
        </button>
        <button
          class="button danger small"
          type="button"
          onClick={() => tell(endInvitation(code), t('The link no longer works.'), onChange)}
        >
          {t('Withdraw')}
        </button>
      </div>
    </article>
  );
}

/** The lists are read again after a refusal too: another moderator may have been faster. */
function tell(change: Promise<unknown>, success: string, onChange: () => void): void {
  void change
    .then(
      () => say(success),
      (error: Error) => say(error.message),
    )
    .then(onChange);
}
