import { useRef, useState } from 'preact/hooks';
import { t } from '../../../base/texts.ts';
import type { Filter } from './preferences.ts';
import { actionLabels, contextLabels, FilterForm } from './filter-form.tsx';
import { describeExpiry } from '../blocks/expiry.ts';

/** The form opens in place, because this list may itself be in a dialog. */
export function Filters({ filters }: { readonly filters: readonly Filter[] }) {
  const [edited, setEdited] = useState<Filter | 'new'>();
  const heading = useRef<HTMLHeadingElement>(null);
  const close = () => {
    setEdited(undefined);
    heading.current?.focus();
  };
  return (
    <div class="filters">
      <h3 ref={heading} tabIndex={-1}>
        {t('filters.title')}
      </h3>
      <small>{t('filters.intro')}</small>
      {edited ? (
        <FilterForm filter={edited === 'new' ? undefined : edited} onClose={close} />
      ) : (
        <>
          <ul>
            {filters.map((filter) => (
              <FilterRow key={filter.id} filter={filter} onEdit={() => setEdited(filter)} />
            ))}
          </ul>
          <button class="button" type="button" onClick={() => setEdited('new')}>
            {t('filters.add')}
          </button>
        </>
      )}
    </div>
  );
}

function FilterRow({ filter, onEdit }: { readonly filter: Filter; readonly onEdit: () => void }) {
  const { title, action, contexts, expiresAt } = filter;
  return (
    <li>
      <span>
        <bdi translate={false}>{title}</bdi>
        <small>{[actionLabels()[action], ...contexts.map((context) => contextLabels()[context])].join(' · ')}</small>
        {expiresAt && <small>{describeExpiry(expiresAt)}</small>}
      </span>
      <button
        class="button small"
        type="button"
        aria-label={t('common.actionOn', { action: t('common.edit'), name: title })}
        onClick={onEdit}
      >
        {t('common.edit')}
      </button>
    </li>
  );
}
