import { useRef, useState } from 'preact/hooks';
import { guessListKind } from '../../../../src/text/account-list.ts';
import { site } from '../../../base/site.ts';
import { t } from '../../../base/texts.ts';
import { Form, type FormValues } from '../../../ui/form.tsx';
import { IgnoredParts, ListImportForm } from './list-import.tsx';
import { uploadFile } from './requests.ts';

export function ImportForm({ bytesMax }: { readonly bytesMax: number }) {
  const [file, setFile] = useState<File>();
  const picker = useRef<HTMLInputElement>(null);
  const choose = () => {
    setFile(picker.current!.files?.[0]);
    // Otherwise, choosing the same file again would fire no event.
    picker.current!.value = '';
  };
  const start = (entered: FormValues) => uploadFile(file!, { visibility: 'followers', ...entered }).then(() => setFile(undefined));
  const isList = /\.csv$/i.test(file?.name ?? '');
  const namesRemoteAccounts = isList && site.federates;
  return (
    <>
      <div class="import-file">
        <input ref={picker} type="file" accept=".zip,.csv" hidden onChange={choose} />
        <button class="button" type="button" onClick={() => picker.current!.click()}>
          {t('import.choose')}
        </button>
        {file ? <bdi translate={false}>{file.name}</bdi> : <small>{t('import.fileHint', { max: bytesMax / 1024 ** 3 })}</small>}
      </div>
      {file && namesRemoteAccounts && <ListImportForm key={file.name} file={file} onStarted={() => setFile(undefined)} />}
      {file && !namesRemoteAccounts && (
        <Form key={file.name} submit={t('import.start')} onSubmit={start}>
          {isList ? <ServerField /> : <AudienceField />}
          {isList && <FollowsConfirmation fileName={file.name} />}
          {isList && <IgnoredParts file={file} />}
        </Form>
      )}
    </>
  );
}

function ServerField() {
  return (
    <label class="field">
      <span>{t('import.server')}</span>
      <input class="input" name="server" dir="ltr" inputMode="url" autocapitalize="none" placeholder="mastodon.social" required />
      <small>{t('import.serverHint')}</small>
    </label>
  );
}

/** A list of blocks looks like a plain list of follows. */
function FollowsConfirmation({ fileName }: { readonly fileName: string }) {
  return (
    <label class="check">
      <input type="checkbox" name="kind" value="follows" defaultChecked={guessListKind(fileName) === 'FOLLOWS'} required />
      <span>{t('import.listsFollows')}</span>
    </label>
  );
}

const audiences = [
  ['original', t('import.original'), t('import.originalHint')],
  ['public', t('import.public'), t('import.publicHint')],
  ['followers', t('posts.followersOnly'), t('import.followersHint')],
] as const;

/** Nothing is preselected, because only the user knows whether their tweets were protected. */
function AudienceField() {
  return (
    <fieldset>
      <legend>{t('import.audience')}</legend>
      {audiences.map(([value, name, hint]) => (
        <label key={value} class="check">
          <input type="radio" name="visibility" value={value} required />
          <span>
            {name} <small>{hint}</small>
          </span>
        </label>
      ))}
      <small>{t('import.permanent')}</small>
    </fieldset>
  );
}
