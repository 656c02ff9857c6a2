import { t } from '../../../base/texts.ts';
import type { DomainSeverity } from './operations.generated.ts';

export const severityTexts = {
  SUSPEND: { name: t('domains.suspend'), hint: t('domains.suspendHint') },
  LIMIT: { name: t('domains.limit'), hint: t('domains.limitHint') },
  NONE: { name: t('domains.none'), hint: t('domains.noneHint') },
  ALLOW: { name: t('domains.allow'), hint: t('domains.allowHint') },
};

interface SeverityFieldProps {
  readonly value: DomainSeverity | undefined;
  readonly onChange: (value: DomainSeverity) => void;
}

export function SeverityField({ value, onChange }: SeverityFieldProps) {
  return (
    <label class="field">
      <span>{t('domains.severity')}</span>
      <select class="input" required value={value ?? ''} onInput={(event) => onChange(event.currentTarget.value as DomainSeverity)}>
        <option value="" hidden />
        {Object.entries(severityTexts).map(([severity, { name }]) => (
          <option key={severity} value={severity}>
            {name}
          </option>
        ))}
      </select>
      {value && <small>{severityTexts[value].hint}</small>}
    </label>
  );
}
