import { t } from '../../../base/texts.ts';
import { PlainText } from './text.tsx';
import type { ReportedProfile } from './fragments.generated.ts';

export function ProfileEvidence({ profile, title }: { readonly profile: ReportedProfile; readonly title?: string }) {
  return (
    <blockquote class="mod-quote">
      {title && <p class="mod-meta">{title}</p>}
      <PlainText text={[profile.name, profile.bio, ...profile.fields.map(({ name, value }) => `${name}: ${value}`)].join('\n')} />
      <ProfileImages {...profile} />
    </blockquote>
  );
}

export function ProfileImages({ avatar, header }: Pick<ReportedProfile, 'avatar' | 'header'>) {
  return (
    <div class="mod-row mod-profile-images">
      {avatar && <img src={avatar.url} alt={t('profile.avatar')} width={160} height={160} loading="lazy" />}
      {header && <img src={header.url} alt={t('profile.header')} width={480} height={160} loading="lazy" />}
    </div>
  );
}
