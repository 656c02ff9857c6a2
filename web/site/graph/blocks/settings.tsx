import { useState } from 'preact/hooks';
import { t } from '../../../base/texts.ts';
import { queries } from '../../model/documents.ts';
import { PeopleList } from '../follows/user-list.tsx';

/** Those whom the viewer mutes or blocks, once somebody asks. */
function Hidden({ title, query, relation }: { readonly title: string; readonly query: string; readonly relation: 'block' | 'mute' }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <details class="unfolding" onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>{title}</summary>
      {isOpen && <PeopleList query={query} label={title} empty={t('Nobody')} relation={relation} />}
    </details>
  );
}

export function MutedAndBlocked() {
  return (
    <section>
      <h2>{t('Muted and blocked')}</h2>
      <Hidden title={t('Muted')} query={queries.muted} relation="mute" />
      <Hidden title={t('Blocked')} query={queries.blocked} relation="block" />
    </section>
  );
}
