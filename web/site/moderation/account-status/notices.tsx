import { useEffect, useState } from 'preact/hooks';
import { headlineOf } from '../../../../src/i18n/moderation.ts';
import { siteUrl } from '../../../base/urls.ts';
import { execute } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { Icon } from '../../../ui/icon.tsx';
import { Time } from '../../../ui/time.tsx';
import { cardLinkProps } from '../../navigation/router.ts';
import { unreadNotices } from '../../model/unread.ts';
import { unreadNoticesQuery, type UnreadNoticesQuery } from './operations.generated.ts';

type Notice = UnreadNoticesQuery['standing']['unread'][number];

/** Unread warnings and other decisions stay at the top of the notifications until the user opens their account status. */
export function ModerationNotices() {
  const [notices, setNotices] = useState<readonly Notice[]>([]);
  const unread = unreadNotices.value;
  useEffect(() => {
    if (unread === 0) return setNotices([]);
    const stop = new AbortController();
    execute(unreadNoticesQuery, {}, stop.signal).then(
      ({ standing }) => setNotices(standing.unread),
      // The floating link still leads to them.
      () => undefined,
    );
    return () => stop.abort();
  }, [unread]);
  return (
    <>
      {notices.map((notice) => (
        <div key={notice.id} class="notification-row new">
          <article class="notification" {...cardLinkProps('/standing')}>
            <Icon name="warning" />
            <div>
              <p class="notification-avatars">
                {t('moderation.title')} <Time at={notice.at} />
              </p>
              <p>
                <a href={siteUrl('/standing')}>
                  <b>{headlineOf(notice, t)}</b>
                </a>
                {notice.channel?.name && (
                  <>
                    {' '}
                    · <bdi>{notice.channel.name}</bdi>
                  </>
                )}
              </p>
              <p class="notification-post" dir="auto">
                {notice.words || notice.rule}
              </p>
            </div>
          </article>
        </div>
      ))}
    </>
  );
}
