import { t } from '../../../base/texts.ts';
import { useClipLimits } from './upload-limits.ts';

/** The section of the About page that says whether the site accepts video and audio. */
export function AcceptedFiles() {
  const limits = useClipLimits();
  if (limits === undefined) return null;
  return (
    <section>
      <h2>{t('clips.heading')}</h2>
      <p>{limits ? t('clips.accepted', { max: limits.bytesMax / 2 ** 20, minutes: limits.videoMinutesMax }) : t('error.clipsDisabled')}</p>
    </section>
  );
}
