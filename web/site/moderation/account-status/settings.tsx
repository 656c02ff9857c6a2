import { siteUrl } from '../../../base/urls.ts';
import { t } from '../../../base/texts.ts';
import { role } from '../../identity/roles/role.ts';

/** A section of the settings page. */
export function ModerationLinks() {
  return (
    <section>
      <h2>{t('moderation.title')}</h2>
      <div class="row">
        <a class="button" href={siteUrl('/standing')}>
          {t('accountStatus.title')}
        </a>
        {role.value && (
          <a class="button" href={siteUrl('/moderation')}>
            {t('moderation.openQueue')}
          </a>
        )}
      </div>
    </section>
  );
}
