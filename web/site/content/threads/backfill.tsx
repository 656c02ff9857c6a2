import { useEffect, useState } from 'preact/hooks';
import { execute } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { refreshPost } from '../../model/posts.ts';
import { threadBackfillQuery } from '../../components/backfill/operations.generated.ts';
import { BackfillStatus } from '../../components/backfill/status.tsx';
import { untilFinished } from '../../components/backfill/wait.ts';

/** Says that replies are being fetched. The thread's subscription shows them as they arrive. */
export function ThreadBackfill({ id }: { readonly id: string }) {
  const [isRunning, setRunning] = useState(false);
  useEffect(() => {
    const controller = new AbortController();
    async function watch(): Promise<void> {
      const backfill = (await execute(threadBackfillQuery, { id }, controller.signal)).parent?.backfill;
      setRunning(backfill?.running ?? false);
      await untilFinished(backfill, controller.signal);
      // Its counts have been fetched too.
      await refreshPost(id);
    }
    void watch()
      .catch(() => undefined)
      .then(() => setRunning(false));
    return () => controller.abort();
  }, [id]);
  return isRunning ? <BackfillStatus text={t('fediverse.fetchingReplies')} /> : null;
}
