import { useEffect, useState } from 'preact/hooks';
import type { ApiError } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { Form } from '../../../ui/form.tsx';
import { fullTime } from '../../../ui/time.tsx';
import { showToast } from '../../../ui/toast.tsx';
import { readListFile } from './account-list.ts';
import { clearListImport, importList, listProgress, loadListProgress } from './list-requests.ts';
import type { AccountListKind, ListProgress } from './operations.generated.ts';
import { guessListKind, type AccountList } from '../../../../src/text/account-list.ts';

const pollMs = 2_000;

const kinds = [
  ['FOLLOWS', t('listImport.follow')],
  ['BLOCKS', t('listImport.block')],
  ['MUTES', t('listImport.mute')],
] as const;

const reasons = {
  INVALID: t('listImport.invalid'),
  NOT_FOUND: t('listImport.notFound'),
  UNREACHABLE: t('listImport.unreachable'),
  MOVED: t('listImport.moved'),
  NOT_ALLOWED: t('listImport.notAllowed'),
};

export function ListImportForm({ file, onStarted }: { readonly file: File; readonly onStarted: () => void }) {
  return (
    <Form submit={t('import.start')} onSubmit={({ kind }) => importList(file, kind as AccountListKind).then(onStarted)}>
      <fieldset>
        <legend>{t('listImport.kind')}</legend>
        {kinds.map(([value, name]) => (
          <label key={value} class="check">
            <input type="radio" name="kind" value={value} defaultChecked={value === guessListKind(file.name)} required />
            <span>{name}</span>
          </label>
        ))}
      </fieldset>
      <IgnoredParts file={file} />
    </Form>
  );
}

/** Says what the import of a list will leave out. If the file cannot be read, starting the import reports that. */
export function IgnoredParts({ file }: { readonly file: File }) {
  const [list, setList] = useState<AccountList>();
  useEffect(() => void readListFile(file).then(setList, () => undefined), [file]);
  if (list === undefined) return null;
  const { unusedColumns, excluded } = list;
  return (
    <>
      {unusedColumns.length > 0 && <p>{t('listImport.ignored', { names: unusedColumns.join(', ') })}</p>}
      {excluded.length > 0 && <p>{t('listImport.excluded', { number: excluded.length })}</p>}
    </>
  );
}

export function ListImportReport() {
  const progress = listProgress.value;
  const isRunning = progress !== null && progress.pendingCount > 0;
  useEffect(() => {
    // After a failed request, the last progress stays on the page until the next one.
    const load = () => void loadListProgress().catch(() => undefined);
    load();
    const timer = isRunning ? setInterval(load, pollMs) : undefined;
    return () => clearInterval(timer);
  }, [isRunning]);
  if (progress === null) return null;

  const { pendingCount, importedCount, failedCount, resumesAt, failures } = progress;
  const [total, title] = [pendingCount + importedCount + failedCount, isRunning ? t('import.importing') : t('import.done')];
  return (
    <div class="import-card">
      <header>
        <b role="status">{title}</b>
        {t('listImport.counts', { done: importedCount, total })}
      </header>
      {isRunning && <progress aria-label={title} value={1 - pendingCount / total} />}
      {resumesAt && <small>{t('listImport.waiting', { time: fullTime(resumesAt) })}</small>}
      {isRunning && <small>{t('import.mayLeave')}</small>}
      <button
        class="button small"
        type="button"
        onClick={() => void clearListImport().catch(({ message }: ApiError) => showToast(message))}
      >
        {isRunning ? t('common.cancel') : t('common.close')}
      </button>
      {failures.length > 0 && <Failures failures={failures} />}
    </div>
  );
}

function Failures({ failures }: Pick<ListProgress, 'failures'>) {
  return (
    <table class="import-failures">
      <caption>{t('import.skipped')}</caption>
      <tbody>
        {failures.map(({ address, reason }, index) => (
          <tr key={index}>
            <th scope="row">
              <bdi translate={false}>{address}</bdi>
            </th>
            <td>{reasons[reason]}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
