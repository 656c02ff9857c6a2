import { useEffect, useState } from 'preact/hooks';
import { siteUrl } from '../../../base/urls.ts';
import { execute } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { site } from '../../../base/site.ts';
import type { Role } from './operations.generated.ts';
import { viewerRoleQuery } from './operations.generated.ts';

/** Links about the site. They appear in Settings because phones have no sidebar. */
export function SiteSettings() {
  const [role, setRole] = useState<Role | null>(null);
  useEffect(() => {
    void execute(viewerRoleQuery).then(
      ({ viewerRole }) => setRole(viewerRole),
      () => undefined,
    );
  }, []);
  return (
    <section>
      <h2>
        <bdi>{site.name}</bdi>
      </h2>
      <div class="row">
        <a class="button" href={siteUrl('/about')}>
          {t('about.link')}
        </a>
        <a class="button" href={siteUrl('/privacy')}>
          {t('privacy.title')}
        </a>
        {role === 'OPERATOR' && (
          <a class="button" href={siteUrl('/settings/site')}>
            {t('about.edit')}
          </a>
        )}
        {role && (
          <a class="button" href={siteUrl('/settings/joining')}>
            {t('registration.title')}
          </a>
        )}
      </div>
    </section>
  );
}
