import { useEffect, useState } from 'preact/hooks';
import { execute } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { fullTime } from '../../../ui/time.tsx';
import type { UndoLinksQuery } from './operations.generated.ts';
import { undoLinksQuery } from './operations.generated.ts';

type UndoLink = UndoLinksQuery['waysIn']['emailUndoLinks'][number];

/** Lists the previous addresses that can still take the account back. It reloads when the `current` address changes. */
export function UndoLinks({ current }: { readonly current: string | undefined }) {
  const [links, setLinks] = useState<readonly UndoLink[]>([]);
  useEffect(() => {
    void execute(undoLinksQuery).then(
      ({ waysIn }) => setLinks(waysIn.emailUndoLinks),
      () => undefined,
    );
  }, [current]);
  if (links.length === 0) return null;
  return (
    <section class="addresses">
      <h2>{t('Previous e-mail addresses')}</h2>
      <p>
        {t(
          'These addresses received a link that undoes the change and gives access to your account. If one is not yours, ask an operator to reset your password.',
        )}
      </p>
      {links.map(({ address, expiresAt }) => (
        <div class="address" key={expiresAt}>
          <div>
            <bdi>{address}</bdi>
            <small>{t('Until {time}', { time: fullTime(expiresAt) })}</small>
          </div>
        </div>
      ))}
    </section>
  );
}
