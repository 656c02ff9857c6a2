import { useEffect, useState } from 'preact/hooks';
import type { ApiError } from '../../../base/api.ts';
import { site } from '../../../base/site.ts';
import { t } from '../../../base/texts.ts';
import { Spinner } from '../../../ui/spinner.tsx';
import { loadViewer } from '../../model/viewer.ts';
import { ImportForm } from './form.tsx';
import { ListImportReport } from './list-import.tsx';
import { ImportProgress, ImportSummary } from './report.tsx';
import { loadStatus, status, upload } from './requests.ts';
import './import.css';

const pollMs = 1_000;

export function ImportData() {
  const [problem, setProblem] = useState('');
  const latest = status.value?.import;
  const isRunning = upload.value !== undefined || latest?.state === 'running';
  const shouldPoll = isRunning || problem !== '';
  useEffect(() => {
    let isStopped = false;
    const load = async () => {
      if (isStopped) return;
      await loadStatus().then(
        () => setProblem(''),
        ({ message }: ApiError) => setProblem(message),
      );
      if (shouldPoll) setTimeout(() => void load(), pollMs);
    };
    void load();
    return () => void (isStopped = true);
  }, [shouldPoll]);
  // An import can fill in the profile and make the account private.
  useEffect(() => void (latest && loadViewer()), [latest?.state, latest?.madePrivate]);
  return (
    <section class="import">
      <h2>{t('import.title')}</h2>
      <p>{t('import.intro')}</p>
      {isRunning && <ImportProgress progress={latest?.progress} />}
      <div aria-live="polite">{!isRunning && latest && <ImportSummary latest={latest} />}</div>
      {/* An archive can start a list import, so the report is loaded again when the archive is done. */}
      {site.federates && <ListImportReport key={isRunning} />}
      {problem && <p role="alert">{problem}</p>}
      {/* The form stays mounted, so that it keeps the file and shows the error if the upload fails. */}
      <div hidden={isRunning}>{status.value ? <ImportForm bytesMax={status.value.bytesMax} /> : !problem && <Spinner />}</div>
    </section>
  );
}
