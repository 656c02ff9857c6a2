import { t } from '../../../base/texts.ts';
import type { DomainRule } from './operations.generated.ts';
import { useState } from 'preact/hooks';
import { Empty } from '../../components/empty.tsx';
import { ChangeDialog } from './change-dialog.tsx';
import { RuleDialog, newRule, ruleFlags } from './rule-dialog.tsx';
import { severityTexts } from './severity.tsx';
import { ExportRules, ImportRules } from './transfer.tsx';

interface RulesProps {
  readonly allowList: boolean;
  readonly rules: readonly DomainRule[];
  readonly onChange: () => Promise<void>;
}

export function RuleList({ allowList, rules, onChange }: RulesProps) {
  const [dialog, open] = useState<'add' | 'mode'>();
  const props = { onChange, onClose: () => open(undefined) };
  const switchMode = allowList ? t('domains.disableAllowList') : t('domains.enableAllowList');
  return (
    <>
      <p>{describeMode(allowList)}</p>
      <div class="mod-row">
        <button class="button main" type="button" onClick={() => open('add')}>
          {t('domains.add')}
        </button>
        <ImportRules onChange={onChange} />
        <ExportRules allowed={allowList} />
        <button class="button" type="button" onClick={() => open('mode')}>
          {switchMode}
        </button>
      </div>
      {rules.map((rule) => (
        <RuleCard key={rule.domain} rule={rule} onChange={onChange} />
      ))}
      {rules.length === 0 && <Empty title={t('domains.noRules')} />}
      {dialog === 'add' && <RuleDialog {...props} initial={newRule} />}
      {dialog === 'mode' && (
        <ChangeDialog {...props} title={switchMode} input={{ allowList: !allowList }}>
          <p>{describeMode(!allowList)}</p>
        </ChangeDialog>
      )}
    </>
  );
}

const describeMode = (allowList: boolean): string => (allowList ? t('domains.allowListOn') : t('domains.allowListOff'));

function RuleCard({ rule, onChange }: Pick<RulesProps, 'onChange'> & { readonly rule: DomainRule }) {
  const [dialog, open] = useState<'edit' | 'remove'>();
  const props = { onChange, onClose: () => open(undefined) };
  return (
    <article class="card mod-card" aria-label={rule.domain}>
      <p class="mod-meta">
        <bdi class="federation-host" dir="ltr" translate={false}>
          {rule.domain}
        </bdi>
        <span class={rule.severity === 'SUSPEND' ? 'mod-tag severe' : 'mod-tag'}>{severityTexts[rule.severity].name}</span>
        {ruleFlags.map(
          ([flag, label]) =>
            rule[flag] && (
              <span key={flag} class="mod-tag">
                {label}
              </span>
            ),
        )}
      </p>
      {rule.comment && <p dir="auto">{rule.comment}</p>}
      <div class="mod-row">
        <button class="button" type="button" onClick={() => open('edit')}>
          {t('common.edit')}
        </button>
        <button class="button" type="button" onClick={() => open('remove')}>
          {t('common.remove')}
        </button>
      </div>
      {dialog === 'edit' && <RuleDialog {...props} initial={rule} />}
      {dialog === 'remove' && (
        <ChangeDialog {...props} title={t('domains.rule')} input={{ remove: [rule.domain] }}>
          <p>{t('domains.removeHint', { domain: rule.domain })}</p>
        </ChangeDialog>
      )}
    </article>
  );
}
