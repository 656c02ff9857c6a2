import Papa from 'papaparse';
import { t } from '../../../base/texts.ts';
import { execute } from '../../../base/api.ts';
import { exportDomainRulesQuery, type DomainSeverity } from './operations.generated.ts';
import { useRef, useState } from 'preact/hooks';
import { readDomainList, type DomainList } from '../../../../src/text/domain-list.ts';
import { Form } from '../../../ui/form.tsx';
import { showToast } from '../../../ui/toast.tsx';
import { ChangeDialog, type ChangeProps } from './change-dialog.tsx';
import { SeverityField } from './severity.tsx';
import { decodeFile } from '../../../../src/text/decoder.ts';

const revokeDelayMs = 60_000;
const skippedShownMax = 20;

export function ImportRules({ onChange }: Pick<ChangeProps, 'onChange'>) {
  const [list, setList] = useState<DomainList>();
  const picker = useRef<HTMLInputElement>(null);

  async function read(): Promise<void> {
    const bytes = await picker.current!.files?.[0]?.arrayBuffer();
    // Otherwise, choosing the same file again would fire no event.
    picker.current!.value = '';
    const text = decodeFile(new Uint8Array(bytes ?? []));
    if (text === undefined) return showToast(t('listImport.notUtf8'));
    const found = readDomainList(text, Papa);
    if (found.unclear) showToast(t('listImport.unclearColumn', found.unclear));
    else if (found.rules.length > 0) setList(found);
    else showToast(t('domains.emptyFile'));
  }

  return (
    <>
      <input ref={picker} type="file" accept=".csv,.txt" hidden onChange={() => void read().catch(() => showToast(t('common.failed')))} />
      <button class="button" type="button" onClick={() => picker.current!.click()}>
        {t('domains.import')}
      </button>
      {list && <ImportDialog list={list} onChange={onChange} onClose={() => setList(undefined)} />}
    </>
  );
}

function ImportDialog({ list: { rules, skipped, unusedColumns }, ...props }: { readonly list: DomainList } & ChangeProps) {
  // Nothing is preselected, because a plain list can also be an allow list.
  const [chosen, choose] = useState<DomainSeverity>();
  const set = rules.map((rule) => ({ ...rule, severity: (rule.severity?.toUpperCase() ?? chosen) as DomainSeverity }));
  return (
    <ChangeDialog {...props} title={t('domains.import')} input={{ set, keepExisting: true }}>
      <p>{t('domains.importHint', { number: rules.length })}</p>
      {unusedColumns.length > 0 && <p>{t('listImport.ignored', { names: unusedColumns.join(', ') })}</p>}
      {skipped.length > 0 && (
        <details class="mod-quote">
          <summary>{t('domains.skipped', { number: skipped.length })}</summary>
          <p class="mod-text" dir="ltr">
            {skipped.slice(0, skippedShownMax).join('\n')}
          </p>
        </details>
      )}
      {rules.some(({ severity }) => severity === undefined) && <SeverityField value={chosen} onChange={choose} />}
    </ChangeDialog>
  );
}

export function ExportRules({ allowed }: { readonly allowed: boolean }) {
  async function save(): Promise<void> {
    const { domainPolicy } = await execute(exportDomainRulesQuery, { allowed });
    const href = URL.createObjectURL(new Blob([domainPolicy.csv], { type: 'text/csv' }));
    Object.assign(document.createElement('a'), { href, download: allowed ? 'domain_allows.csv' : 'domain_blocks.csv' }).click();
    setTimeout(() => URL.revokeObjectURL(href), revokeDelayMs);
  }
  return (
    <Form submit={allowed ? t('domains.exportAllowed') : t('domains.exportBlocked')} kind="" onSubmit={save}>
      {null}
    </Form>
  );
}
