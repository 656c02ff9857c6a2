import type { ComponentChildren } from 'preact';
import { ApiError } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { Icon } from '../../../ui/icon.tsx';
import { PagedList } from '../../components/paged-list.tsx';
import type { RankedEntry, Ranking } from './ranking.ts';
import './ranked.css';

interface RankedListProps {
  readonly label: string;
  readonly ranking: Ranking;
  readonly renderItem: (entry: RankedEntry) => ComponentChildren;
  readonly empty: ComponentChildren;
}

/** When the ranking expires, the loaded posts stay until the reader asks for a new one. */
export function RankedList({ ranking, ...list }: RankedListProps) {
  const state = ranking.state.value;
  const expiry = state instanceof ApiError && state.code === 'CURSOR_TOO_OLD' && (
    <>
      <p role="status">{t('ranked.expired')}</p>
      <button class="button main" type="button" onClick={() => void ranking.refresh().then(focusFirstPost)}>
        {t('ranked.refresh')}
      </button>
    </>
  );
  return <PagedList {...list} list={ranking} keyOf={({ cursor }) => cursor} error={expiry} />;
}

function focusFirstPost(): void {
  document.querySelector<HTMLElement>('main [role=feed] [data-post]')?.focus({ preventScroll: true });
}

interface FeedBarProps<Choice extends string> {
  readonly label: string;
  /** The label of each choice. */
  readonly choices: Readonly<Record<Choice, string>>;
  readonly chosen: Choice;
  readonly onChoose: (choice: Choice) => void;
  /** The ranking that is shown. The refresh button, or making the same choice again, refreshes it. */
  readonly ranking: Ranking | undefined;
}

/** The choices above a ranked feed. */
export function FeedBar<Choice extends string>({ label, choices, chosen, onChoose, ranking }: FeedBarProps<Choice>) {
  const refresh = () => void ranking?.refresh();
  return (
    <div class="feed-bar">
      <div role="group" aria-label={label}>
        {(Object.keys(choices) as Choice[]).map((each) => (
          <button
            key={each}
            class="button small"
            type="button"
            aria-pressed={each === chosen}
            onClick={each === chosen ? refresh : () => onChoose(each)}
          >
            {choices[each]}
          </button>
        ))}
      </div>
      {ranking && (
        <button class="round-button" type="button" aria-label={t('ranked.refresh')} title={t('ranked.refresh')} onClick={refresh}>
          <Icon name="refresh" />
        </button>
      )}
    </div>
  );
}
