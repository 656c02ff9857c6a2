import { useEffect, useState } from 'preact/hooks';
import { execute } from '../../../base/api.ts';
import type { ApiError } from '../../../base/api.ts';
import { rich, t } from '../../../base/texts.ts';
import { Dialog } from '../../../ui/dialog.tsx';
import { Icon } from '../../../ui/icon.tsx';
import { Time } from '../../../ui/time.tsx';
import { showToast } from '../../../ui/toast.tsx';
import { mutateOnce } from '../../model/mutate.ts';
import { hasUnsentDrafts, discardAllDrafts } from '../../model/outbox.ts';
import { logOut, logOutEverywhere } from './session.ts';
import { viewer } from '../../model/viewer.ts';
import { deviceName } from './device-name.ts';
import { offerProviderLogout } from '../oidc/redirect.tsx';
import { describeScopes } from '../oauth/scopes.ts';
import { navigate } from '../../navigation/router.ts';
import type { SessionsQuery } from './operations.generated.ts';
import { sessionsQuery, endSessionMutation } from './operations.generated.ts';

type Session = SessionsQuery['sessions'][number];

export function Sessions() {
  const [sessions, setSessions] = useState<readonly Session[]>([]);
  useEffect(() => {
    void execute(sessionsQuery)
      .then((data) => setSessions(data.sessions))
      .catch(() => undefined);
  }, []);
  const end = async ({ id }: Session) => {
    try {
      await mutateOnce(endSessionMutation, { id });
      setSessions((all) => all.filter((session) => session.id !== id));
    } catch (error) {
      showToast((error as ApiError).message);
    }
  };
  return (
    <section>
      <h2>{t('sessions.title')}</h2>
      <ul class="sessions">
        {sessions.map((session) => (
          <li key={session.id}>
            <span>
              <b>{session.app ? t('sessions.app', { name: session.app.name }) : deviceName(session.device)}</b>
              {session.app && <small>{describeScopes(session.app).join(' · ')}</small>}
              <small>
                {session.current ? t('sessions.current') : rich('sessions.lastUsed', { time: <Time at={session.lastUsedAt} /> })}
              </small>
            </span>
            {!session.current && (
              <button class="button small" type="button" onClick={() => void end(session)}>
                {t('sessions.revoke')}
              </button>
            )}
          </li>
        ))}
      </ul>
      <LogOut hasOtherSessions={sessions.length > 1} />
    </section>
  );
}

function LogOut({ hasOtherSessions }: { readonly hasOtherSessions: boolean }) {
  const [confirming, setConfirming] = useState<{ readonly everywhere: boolean } | null>(null);
  const { handle } = viewer.peek()!;
  const leave = async (everywhere: boolean) => {
    try {
      if (everywhere) await logOutEverywhere();
      else logOut();
      discardAllDrafts(handle);
      navigate('/');
      offerProviderLogout();
      if (everywhere) showToast(t('sessions.loggedOutEverywhere'));
    } catch (error) {
      showToast((error as ApiError).message);
    }
  };
  const begin = (everywhere: boolean) => () => (hasUnsentDrafts(handle) ? setConfirming({ everywhere }) : void leave(everywhere));
  return (
    <div class="row">
      <button class="button" type="button" onClick={begin(false)}>
        <Icon name="leave" /> {t('sessions.logOut')}
      </button>
      {hasOtherSessions && (
        <button class="button" type="button" onClick={begin(true)}>
          {t('sessions.logOutEverywhere')}
        </button>
      )}
      {confirming && (
        <Dialog title={t('sessions.confirmLogOut')} onClose={() => setConfirming(null)}>
          <div class="form">
            <p>{t('sessions.draftsWarning')}</p>
            <button class="button danger" type="button" onClick={() => void leave(confirming.everywhere)}>
              {t('sessions.discardAndLogOut')}
            </button>
          </div>
        </Dialog>
      )}
    </div>
  );
}
