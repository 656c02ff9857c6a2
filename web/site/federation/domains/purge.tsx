import { useState } from 'preact/hooks';
import { t } from '../../../base/texts.ts';
import { Dialog } from '../../../ui/dialog.tsx';
import { Form } from '../../../ui/form.tsx';
import { mutateOnce } from '../../model/mutate.ts';
import { Fact } from './fact.tsx';
import { purgeDomainMutation } from './operations.generated.ts';

const purge = (domain: string, dryRun: boolean) => mutateOnce(purgeDomainMutation, { input: { domain, dryRun } });

/** `preview` counts what a purge would delete, and then shows `dialog`, which asks for confirmation. */
export function usePurge(onChange: () => Promise<void>) {
  const [shown, show] = useState<Awaited<ReturnType<typeof purge>> & { readonly domain: string }>();

  async function submit(domain: string): Promise<void> {
    await purge(domain, false);
    await onChange();
    show(undefined);
  }

  const dialog = shown?.impact && (
    <Dialog title={t('purges.purge')} onClose={() => show(undefined)}>
      <Form submit={t('common.delete')} kind="danger" onSubmit={() => submit(shown.domain)}>
        <p>{t('purges.hint', { domain: shown.domain })}</p>
        <dl class="federation-facts">
          <Fact name={t('peers.accounts')} value={shown.impact.accounts} />
          <Fact name={t('purges.posts')} value={shown.impact.posts} />
          <Fact name={t('purges.messages')} value={shown.impact.messages} />
          <Fact name={t('purges.reactions')} value={shown.impact.reactions} />
          <Fact name={t('purges.follows')} value={shown.impact.follows} />
          <Fact name={t('purges.reports')} value={shown.impact.reports} />
        </dl>
        {!shown.suspended && <p>{t('purges.notSuspended')}</p>}
      </Form>
    </Dialog>
  );
  return { dialog, preview: async (domain: string) => show({ ...(await purge(domain, true)), domain }) };
}
