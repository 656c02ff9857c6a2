import { useState } from 'preact/hooks';
import { coverUrl, logoUrl } from '../../../base/site.ts';
import { t } from '../../../base/texts.ts';
import { siteUrl } from '../../../base/urls.ts';
import { showToast } from '../../../ui/toast.tsx';
import { Query } from '../../components/query.tsx';
import { mutateOnce } from '../../model/mutate.ts';
import { FilePicker } from '../media/file-picker.tsx';
import { sendImage } from '../media/send-image.ts';
import { AccentField } from './accent-field.tsx';
import { accentColorQuery, setSiteCoverMutation, setSiteLogoMutation } from './appearance.generated.ts';
import './appearance-fields.css';

/** The logo, the cover picture and the accent color. Each change is saved at once, even if the user leaves the page during an upload. */
export function AppearanceFields() {
  return (
    <div class="appearance">
      <ImageField
        purpose="logo"
        url={logoUrl.value}
        choose={t('logo.choose')}
        remove={t('logo.remove')}
        hint={t('logo.hint')}
        onSave={saveLogo}
      />
      <ImageField
        purpose="cover"
        url={coverUrl.value}
        choose={t('cover.choose')}
        remove={t('cover.remove')}
        hint={t('cover.hint')}
        onSave={saveCover}
      />
      <Query query={accentColorQuery}>{({ about }) => <AccentField initial={about.accentColor} />}</Query>
    </div>
  );
}

interface ImageFieldProps {
  readonly purpose: 'logo' | 'cover';
  readonly url: string | null;
  readonly choose: string;
  readonly remove: string;
  readonly hint: string;
  readonly onSave: (mediaId: string | null) => Promise<void>;
}

function ImageField({ purpose, url, choose, remove, hint, onSave }: ImageFieldProps) {
  const [progress, setProgress] = useState<number>();
  const save = async (file: File | null) => {
    setProgress(0);
    try {
      await onSave(file && (await sendImage(file, { purpose, onProgress: setProgress, signal: new AbortController().signal })));
    } catch (error) {
      showToast((error as Error).message);
    }
    setProgress(undefined);
  };
  const shown = url ?? (purpose === 'logo' ? siteUrl('/icon.svg') : null);
  return (
    <div class={`appearance-field ${purpose}-field`}>
      {shown ? <img class="sample" src={shown} alt="" /> : <span class="sample" />}
      <div>
        <FilePicker class="button small" label={choose} onFiles={([file]) => void save(file!)}>
          {choose}
        </FilePicker>
        {url && (
          <button class="button small" type="button" onClick={() => void save(null)}>
            {remove}
          </button>
        )}
      </div>
      {progress === undefined ? <small>{hint}</small> : <progress class="progress" aria-label={t('profile.uploading')} value={progress} />}
    </div>
  );
}

async function saveLogo(mediaId: string | null): Promise<void> {
  const { about } = await mutateOnce(setSiteLogoMutation, { mediaId });
  logoUrl.value = about.wideLogoUrl;
  const icon = about.logoUrl ? { href: about.logoUrl, type: 'image/webp' } : { href: siteUrl('/icon.svg'), type: 'image/svg+xml' };
  Object.assign(document.querySelector('link[rel=icon]')!, icon);
}

async function saveCover(mediaId: string | null): Promise<void> {
  coverUrl.value = (await mutateOnce(setSiteCoverMutation, { mediaId })).about.coverUrl;
}
