import { t } from '../../../base/texts.ts';
import { execute } from '../../../base/api.ts';
import { findDomainRulesQuery, retryDeliveriesMutation, type DomainRule, type Peer } from './operations.generated.ts';
import { useEffect, useState } from 'preact/hooks';
import { Form } from '../../../ui/form.tsx';
import { showToast } from '../../../ui/toast.tsx';
import { Empty } from '../../components/empty.tsx';
import type { Reload } from '../../components/query.tsx';
import { mutateOnce } from '../../model/mutate.ts';
import { Fact } from './fact.tsx';
import { RuleDialog, newRule } from './rule-dialog.tsx';
import { usePurge } from './purge.tsx';
import { shortTime } from './short-time.ts';

const refreshMs = 5_000;

export function PeerList({ peers, reload }: { readonly peers: readonly Peer[]; readonly reload: Reload }) {
  // The dialog is not inside a card, because a refresh can reorder the cards.
  const [rule, edit] = useState<DomainRule>();
  const purge = usePurge(reload);
  useEffect(() => {
    const timer = setInterval(() => document.hidden || void reload(), refreshMs);
    return () => clearInterval(timer);
  }, []);

  async function openRule(host: string): Promise<void> {
    const { domainPolicy } = await execute(findDomainRulesQuery, { search: host });
    edit(domainPolicy.rules.find(({ domain }) => domain === host) ?? { ...newRule, domain: host });
  }

  async function retry(host: string): Promise<void> {
    await mutateOnce(retryDeliveriesMutation, { host });
    showToast(t('peers.retrying'));
    await reload();
  }

  return (
    <>
      {peers.map((peer) => (
        <article key={peer.host} class="card mod-card" aria-label={peer.host}>
          <PeerState {...peer} />
          <div class="mod-row">
            {(peer.failing || peer.backlog > 0) && (
              <Form submit={t('peers.retry')} onSubmit={() => retry(peer.host)}>
                {null}
              </Form>
            )}
            <Form submit={t('peers.setRule')} kind="" onSubmit={() => openRule(peer.host)}>
              {null}
            </Form>
            <Form submit={t('purges.purge')} kind="" onSubmit={() => purge.preview(peer.host)}>
              {null}
            </Form>
          </div>
        </article>
      ))}
      {peers.length === 0 && <Empty title={t('peers.none')} />}
      {purge.dialog}
      {rule && <RuleDialog initial={rule} onChange={reload} onClose={() => edit(undefined)} />}
    </>
  );
}

function PeerState({ host, accounts, backlog, failing, suspended, lastError, lastErrorAt, deliveredAt, nextAttemptAt }: Peer) {
  return (
    <>
      <p class="mod-meta">
        <bdi class="federation-host" dir="ltr" translate={false}>
          {host}
        </bdi>
        {(suspended || failing) && <span class="mod-tag severe">{suspended ? t('domains.suspend') : t('peers.failing')}</span>}
      </p>
      <dl class="federation-facts">
        <Fact name={t('peers.accounts')} value={accounts} />
        <Fact name={t('peers.backlog')} value={backlog} />
        {deliveredAt && <Fact name={t('peers.delivered')} value={shortTime(deliveredAt)} />}
        {nextAttemptAt && <Fact name={t('peers.nextAttempt')} value={shortTime(nextAttemptAt)} />}
        {lastErrorAt && <Fact name={failing ? t('peers.lastError') : t('peers.resolvedError')} value={shortTime(lastErrorAt)} />}
      </dl>
      {lastError && (
        <p class="mod-quote" dir="ltr">
          {lastError}
        </p>
      )}
    </>
  );
}
