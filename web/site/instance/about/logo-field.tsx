import { useState } from 'preact/hooks';
import { logoUrl } from '../../../base/site.ts';
import { t } from '../../../base/texts.ts';
import { siteUrl } from '../../../base/urls.ts';
import { showToast } from '../../../ui/toast.tsx';
import { mutateOnce } from '../../model/mutate.ts';
import { FilePicker } from '../media/file-picker.tsx';
import { sendImage } from '../media/send-image.ts';
import { setSiteLogoMutation } from './logo.generated.ts';
import './logo-field.css';

/** The size that the server stores, in pixels. */
const side = 512;

/** Saves each change at once, even if the user leaves the page during the upload. */
export function LogoField() {
  const [progress, setProgress] = useState<number>();
  const save = async (file: File | null) => {
    setProgress(0);
    try {
      const options = { purpose: 'logo', onProgress: setProgress, signal: new AbortController().signal } as const;
      const mediaId = file && (await sendImage(await padToSquare(file), options));
      showLogo((await mutateOnce(setSiteLogoMutation, { mediaId })).about.logoUrl);
    } catch (error) {
      showToast((error as Error).message);
    }
    setProgress(undefined);
  };
  return (
    <div class="logo-field">
      <img src={logoUrl.value ?? siteUrl('/icon.svg')} alt="" width="72" height="72" />
      <div>
        <FilePicker class="button small" label={t('logo.choose')} onFiles={([file]) => void save(file!)}>
          {t('logo.choose')}
        </FilePicker>
        {logoUrl.value && (
          <button class="button small" type="button" onClick={() => void save(null)}>
            {t('logo.remove')}
          </button>
        )}
      </div>
      {progress === undefined ? (
        <small>{t('logo.hint')}</small>
      ) : (
        <progress class="progress" aria-label={t('profile.uploading')} value={progress} />
      )}
    </div>
  );
}

function showLogo(url: string | null): void {
  logoUrl.value = url;
  const icon = url ? { href: url, type: 'image/webp' } : { href: siteUrl('/icon.svg'), type: 'image/svg+xml' };
  Object.assign(document.querySelector('link[rel=icon]')!, icon);
}

/** The server would crop the ends off a wide logo. It also explains what is wrong with a file that the browser cannot read. */
async function padToSquare(file: File): Promise<Blob> {
  const image = await createImageBitmap(file).catch(() => undefined);
  if (!image || image.width === image.height) return file;
  const canvas = Object.assign(document.createElement('canvas'), { width: side, height: side });
  const scale = side / Math.max(image.width, image.height);
  const [width, height] = [image.width * scale, image.height * scale];
  const context = canvas.getContext('2d')!;
  context.imageSmoothingQuality = 'high';
  context.drawImage(image, (side - width) / 2, (side - height) / 2, width, height);
  return new Promise((resolve) => canvas.toBlob((padded) => resolve(padded ?? file)));
}
