import type { ComponentChildren } from 'preact';
import { t } from '../../../base/texts.ts';
import { Fact } from './fact.tsx';
import type { DomainPurge, ServerBudget } from './operations.generated.ts';
import { shortTime } from './short-time.ts';

const budgetNames = { CONTENT: t('budgets.content'), REPORTS: t('budgets.reports'), MEDIA: t('budgets.media') };

/** The budgets that are used up, and the progress of purges. */
export function Notices({ budgets, purges }: { readonly budgets: readonly ServerBudget[]; readonly purges: readonly DomainPurge[] }) {
  return (
    <>
      {budgets
        .filter(({ usedUp }) => usedUp)
        .map(({ domain, kind, resetsAt }) => (
          <Notice key={`${domain} ${kind}`} domain={domain} hint={t('budgets.hint')}>
            <Fact name={budgetNames[kind]} value={shortTime(resetsAt)} />
          </Notice>
        ))}
      {purges.map(({ domain, accounts, purgedAccounts, finishedAt }) => (
        <Notice key={domain} domain={domain}>
          <Fact name={t('peers.accounts')} value={accounts} />
          <Fact name={t('purges.progress')} value={purgedAccounts} />
          {finishedAt && <Fact name={t('purges.finished')} value={shortTime(finishedAt)} />}
        </Notice>
      ))}
    </>
  );
}

function Notice({ domain, hint, children }: { readonly domain: string; readonly hint?: string; readonly children: ComponentChildren }) {
  return (
    <div class="mod-hint mod-card">
      <bdi class="federation-host" dir="ltr" translate={false}>
        {domain}
      </bdi>
      <dl class="federation-facts">{children}</dl>
      {hint && <p>{hint}</p>}
    </div>
  );
}
