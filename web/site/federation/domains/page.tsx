import { t } from '../../../base/texts.ts';
import { Query } from '../../components/query.tsx';
import { federationOverviewQuery } from './operations.generated.ts';
import { useEffect, useState } from 'preact/hooks';
import { PageHeader } from '../../components/page-header.tsx';
import { useHistoryState } from '../../navigation/use-history-state.ts';
import { Notices } from './notices.tsx';
import { PeerList } from './peers.tsx';
import { RuleList } from './rules.tsx';
import '../../moderation/evidence/moderation.css';
import './federation.css';

const typingPauseMs = 250;
/** The server returns no more than this. */
const shownMax = 100;

const tabs = [
  ['peers', t('peers.title')],
  ['rules', t('domains.title')],
] as const;

export function FederationPage() {
  const [tab, setTab] = useHistoryState<(typeof tabs)[number][0]>('tab', 'peers');
  const [entered, enter] = useState('');
  const [search, setSearch] = useState('');
  useEffect(() => {
    const timer = setTimeout(() => setSearch(entered), typingPauseMs);
    return () => clearTimeout(timer);
  }, [entered]);
  return (
    <>
      <PageHeader title={t('peers.federation')} hasBack parentPath="/moderation" />
      <div class="tabs" role="group" aria-label={t('peers.federation')}>
        {tabs.map(([name, label]) => (
          <button key={name} type="button" aria-pressed={name === tab} onClick={() => setTab(name)}>
            {label}
          </button>
        ))}
      </div>
      <div class="mod-page">
        <label class="field">
          <span>{t('peers.search')}</span>
          <input
            class="input"
            type="search"
            dir="ltr"
            autocapitalize="none"
            value={entered}
            onInput={(event) => enter(event.currentTarget.value)}
          />
        </label>
        <Query key={search} query={federationOverviewQuery} variables={{ search }} forbidden={t('peers.forbidden')}>
          {({ about, peers, serverBudgets, domainPurges, domainPolicy }, reload) => (
            <>
              {!about.federates && <p class="mod-hint">{t('peers.off')}</p>}
              {tab === 'peers' && <Notices budgets={serverBudgets} purges={domainPurges} />}
              {tab === 'peers' ? <PeerList peers={peers} reload={reload} /> : <RuleList {...domainPolicy} onChange={reload} />}
              {(tab === 'peers' ? peers : domainPolicy.rules).length >= shownMax && <p class="mod-meta">{t('peers.more')}</p>}
            </>
          )}
        </Query>
      </div>
    </>
  );
}
