import { t } from '../../../base/texts.ts';
import type { MemberRole, MemberState } from './operations.generated.ts';

/** An empty string turns a filter off. */
export interface Filters {
  readonly text: string;
  readonly state: MemberState | '';
  readonly role: MemberRole | '';
  readonly days: string;
  readonly invitedBy: string;
}

export const noFilters: Filters = { text: '', state: '', role: '', days: '', invitedBy: '' };

const choices = [
  {
    name: 'state',
    label: t('directory.state'),
    options: { ACTIVE: t('directory.stateActive'), LIMITED: t('moderationLog.limited'), SUSPENDED: t('moderationLog.suspended') },
  },
  {
    name: 'role',
    label: t('directory.role'),
    options: { OPERATOR: t('moderation.operator'), MODERATOR: t('moderation.moderator'), NONE: t('directory.noRole') },
  },
  {
    name: 'days',
    label: t('directory.joined'),
    options: { 1: t('directory.lastDay'), 7: t('directory.lastWeek'), 30: t('directory.lastMonth') },
  },
] as const;

interface MemberFiltersProps {
  readonly filters: Filters;
  /** Offered as inviters. Former staff can be typed in. */
  readonly staff: readonly string[];
  readonly onChange: (filters: Filters) => void;
}

export function MemberFilters({ filters, staff, onChange }: MemberFiltersProps) {
  const bind = (name: keyof Filters) => ({
    value: filters[name],
    onInput: ({ currentTarget }: { readonly currentTarget: { readonly value: string } }) =>
      onChange({ ...filters, [name]: currentTarget.value }),
  });
  return (
    <div class="member-filters" role="search">
      <label class="field">
        <span>{t('directory.search')}</span>
        <input class="input" type="search" dir="auto" autocomplete="off" autocapitalize="none" {...bind('text')} />
      </label>
      {choices.map(({ name, label, options }) => (
        <label key={name} class="field">
          <span>{label}</span>
          <select class="input" {...bind(name)}>
            <option value="">{t('directory.all')}</option>
            {Object.entries(options).map(([value, text]) => (
              <option key={value} value={value}>
                {text}
              </option>
            ))}
          </select>
        </label>
      ))}
      <label class="field">
        <span>{t('directory.inviter')}</span>
        <input class="input" dir="ltr" list="inviters" autocomplete="off" autocapitalize="none" {...bind('invitedBy')} />
      </label>
      <datalist id="inviters">
        {staff.map((handle) => (
          <option key={handle} value={handle} />
        ))}
      </datalist>
    </div>
  );
}
