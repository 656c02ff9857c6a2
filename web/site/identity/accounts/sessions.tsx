import { useEffect, useState } from 'preact/hooks';
import { execute, type ApiError } from '../../../base/api.ts';
import { rich, t } from '../../../base/texts.ts';
import { Time } from '../../../ui/time.tsx';
import { showToast } from '../../../ui/toast.tsx';
import { mutateOnce } from '../../model/mutate.ts';
import { deviceName } from './device-name.ts';
import { LogOut } from './log-out.tsx';
import { describeScopes } from '../oauth/scopes.ts';
import { sessionsQuery, endSessionMutation, type SessionsQuery } from './operations.generated.ts';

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
      <div class="row">
        <LogOut />
        {sessions.length > 1 && <LogOut everywhere />}
      </div>
    </section>
  );
}
