import { t } from '../../../base/texts.ts';
import type { DomainRule } from './operations.generated.ts';
import { useState } from 'preact/hooks';
import { ChangeDialog, type ChangeProps } from './change-dialog.tsx';
import { SeverityField } from './severity.tsx';

export const newRule: DomainRule = { domain: '', severity: 'SUSPEND', rejectMedia: false, rejectReports: false, comment: '' };

export const ruleFlags = [
  ['rejectMedia', t('domains.rejectMedia')],
  ['rejectReports', t('domains.rejectReports')],
] as const;

export function RuleDialog({ initial, ...props }: ChangeProps & { readonly initial: DomainRule }) {
  const [rule, setRule] = useState(initial);
  const update = (changed: Partial<DomainRule>) => setRule({ ...rule, ...changed });
  return (
    <ChangeDialog {...props} title={t('domains.rule')} input={{ set: [rule] }}>
      <label class="field">
        <span>{t('domains.domain')}</span>
        <input
          class="input"
          dir="ltr"
          inputMode="url"
          autocapitalize="none"
          required
          readOnly={initial.domain !== ''}
          value={rule.domain}
          onInput={(event) => update({ domain: event.currentTarget.value })}
        />
        <small>{t('domains.domainHint')}</small>
      </label>
      <SeverityField value={rule.severity} onChange={(severity) => update({ severity })} />
      {rule.severity !== 'SUSPEND' &&
        ruleFlags.map(([flag, label]) => (
          <label key={flag} class="check">
            <input type="checkbox" checked={rule[flag]} onChange={() => update({ [flag]: !rule[flag] })} />
            {label}
          </label>
        ))}
      <label class="field">
        <span>{t('domains.comment')}</span>
        <input
          class="input"
          dir="auto"
          maxLength={300}
          value={rule.comment}
          onInput={(event) => update({ comment: event.currentTarget.value })}
        />
      </label>
    </ChangeDialog>
  );
}
