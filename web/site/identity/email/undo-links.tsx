import { useEffect, useState } from 'preact/hooks';
import { execute } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { fullTime } from '../../../ui/time.tsx';
import { undoLinksQuery, type UndoLinksQuery } from './operations.generated.ts';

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
      <h2>{t('email.previous')}</h2>
      <p>{t('email.previousHint')}</p>
      {links.map(({ address, expiresAt }) => (
        <div class="address" key={expiresAt}>
          <div>
            <bdi>{address}</bdi>
            <small>{t('common.until', { time: fullTime(expiresAt) })}</small>
          </div>
        </div>
      ))}
    </section>
  );
}
