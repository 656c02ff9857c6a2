import { useRef, useState } from 'preact/hooks';
import { site } from '../../../base/site.ts';
import { t } from '../../../base/texts.ts';
import { Form } from '../../../ui/form.tsx';
import { showToast } from '../../../ui/toast.tsx';
import { Query, type Reload } from '../../components/query.tsx';
import { DomainBlockDialog } from './dialogs.tsx';
import { blockedDomainsQuery } from './operations.generated.ts';

export function BlockedDomains() {
  return (
    <Query query={blockedDomainsQuery}>
      {({ blockedDomains }, reload) =>
        (site.federates || blockedDomains.length > 0) && <DomainList domains={blockedDomains} reload={reload} />
      }
    </Query>
  );
}

function DomainList({ domains, reload }: { readonly domains: readonly string[]; readonly reload: Reload }) {
  const [change, confirm] = useState<{
    readonly domains: readonly string[];
    readonly isBlocking: boolean;
    readonly onEnd?: (outcome: void | 'unsaved') => void;
  }>();
  const picker = useRef<HTMLInputElement>(null);

  async function read(): Promise<void> {
    const file = picker.current!.files?.[0];
    // Otherwise, choosing the same file again would fire no event.
    picker.current!.value = '';
    const listed = file && (await (await import('./read-file.ts')).readDomains(file));
    if (listed) confirm({ domains: listed, isBlocking: true });
  }

  return (
    <section>
      <h2>{t('domainBlocks.title')}</h2>
      {domains.length === 0 && <p>{t('domainBlocks.none')}</p>}
      {domains.map((domain) => (
        <p key={domain} class="blocked-domain">
          <bdi dir="ltr" translate={false}>
            {domain}
          </bdi>
          <button
            class="button small"
            type="button"
            aria-label={t('domainBlocks.unblock', { domain })}
            onClick={() => confirm({ domains: [domain], isBlocking: false })}
          >
            {t('blocks.unblock')}
          </button>
        </p>
      ))}
      <Form
        submit={t('blocks.block')}
        kind=""
        onSubmit={({ domain }) => new Promise((onEnd) => confirm({ domains: [domain!.trim()], isBlocking: true, onEnd }))}
      >
        <label class="field">
          <span>{t('domains.domain')}</span>
          <input class="input" name="domain" dir="ltr" inputMode="url" autocapitalize="none" required />
        </label>
      </Form>
      <input ref={picker} type="file" accept=".csv,.txt" hidden onChange={() => void read().catch(() => showToast(t('common.failed')))} />
      <div class="domain-import">
        <button class="button" type="button" onClick={() => picker.current!.click()}>
          {t('domains.import')}
        </button>
      </div>
      {change && (
        <DomainBlockDialog
          {...change}
          onChange={() => (change.onEnd?.(), reload())}
          onClose={() => (change.onEnd?.('unsaved'), confirm(undefined))}
        />
      )}
    </section>
  );
}
