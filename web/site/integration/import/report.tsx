import { ApiError } from '../../../base/api.ts';
import { locale, t } from '../../../base/texts.ts';
import { fullTime } from '../../../ui/time.tsx';
import { showToast } from '../../../ui/toast.tsx';
import { cancelImport, type Import } from './requests.ts';

type Labels = Readonly<Record<string, string>>;

const phases: Labels = {
  uploading: t('import.uploading'),
  queued: t('import.queued'),
  reading: t('import.reading'),
  images: t('import.checkingImages'),
};

const importedKinds: Labels = {
  posts: t('posts.title'),
  images: t('import.images'),
  follows: t('import.follows'),
  blocksAndMutes: t('blocks.title'),
  settings: t('import.settings'),
};

const skipReasons: Labels = {
  rateLimited: t('import.skip.rateLimited'),
  existing: t('import.skip.existing'),
  reactions: t('import.skip.reactions'),
  private: t('import.skip.private'),
  media: t('import.skip.media'),
  accounts: t('import.skip.accounts'),
  edits: t('import.skip.edits'),
  invalid: t('import.skip.invalid'),
  rejected: t('import.skip.rejected'),
  other: t('import.skip.other'),
};

/** A longer list would push the form off the screen. */
const openNamesMax = 10;

const percent = new Intl.NumberFormat(locale, { style: 'percent' });

export function ImportProgress({ progress }: { readonly progress: Import['progress'] | undefined }) {
  const { phase = 'uploading', done = 0, total = 0 } = progress ?? {};
  const label = phases[phase] ?? t('import.importing');
  return (
    <div class="import-card">
      <header>
        <b role="status">{label}</b>
        {total > 0 && percent.format(done / total)}
      </header>
      <progress key={total > 0} aria-label={label} {...(total > 0 && { value: done / total })} />
      <small>{phase === 'uploading' ? t('import.keepOpen') : t('import.mayLeave')}</small>
      <button class="button small" type="button" onClick={() => void cancelImport().catch(({ message }: ApiError) => showToast(message))}>
        {t('common.cancel')}
      </button>
    </div>
  );
}

export function ImportSummary({ latest }: { readonly latest: Import }) {
  const { failure, startedAt, imported, skipped, madePrivate, narrowed, ignored, skippedAccounts, unmatchedServer } = latest;
  return (
    <div class="import-card">
      <header>
        <h3>{failure ? t('import.stopped') : t('import.done')}</h3>
        <small>{fullTime(startedAt)}</small>
      </header>
      {failure && <p>{new ApiError(failure, failure.code).message}</p>}
      {!failure && Object.keys(imported).length === 0 && <p>{t('import.nothingNew')}</p>}
      {unmatchedServer && <p>{t('import.unmatchedServer', { server: unmatchedServer })}</p>}
      {narrowed && <p>{t('import.narrowed')}</p>}
      {madePrivate && <p>{t('import.madePrivate')}</p>}
      <Counts title={t('import.imported')} labels={importedKinds} counts={imported} />
      <Counts title={t('import.skipped')} labels={skipReasons} counts={skipped} />
      {skippedAccounts && (
        <details class="import-accounts" open={skippedAccounts.length <= openNamesMax}>
          <summary>{t('import.skip.accounts')}</summary>
          <ul translate={false}>
            {skippedAccounts.map((name) => (
              <li key={name}>
                <bdi>{name}</bdi>
              </li>
            ))}
          </ul>
        </details>
      )}
      {ignored && <small>{t('import.ignored', { names: ignored.join(', ') })}</small>}
    </div>
  );
}

function Counts({ title, labels, counts }: { readonly title: string; readonly labels: Labels; readonly counts: Import['imported'] }) {
  const rows = Object.entries(labels).filter(([key]) => counts[key]);
  if (rows.length === 0) return null;
  return (
    <table>
      <caption>{title}</caption>
      <tbody>
        {rows.map(([key, label]) => (
          <tr key={key}>
            <th scope="row">{label}</th>
            <td>{counts[key]!.toLocaleString(locale)}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
