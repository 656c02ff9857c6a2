import { erasureParagraph } from '../../../../src/i18n/privacy.ts';
import { t } from '../../../base/texts.ts';
import { Query } from '../../components/query.tsx';
import { erasurePeriodQuery } from './operations.generated.ts';
import { site } from '../../../base/site.ts';

/** What deleting an account does on this site. */
export function DeletionWarning() {
  return (
    <>
      <p>{t('deleteAccount.warning')}</p>
      <Query query={erasurePeriodQuery}>{({ about }) => <p>{erasureParagraph(t, about.erasedWithinDays)}</p>}</Query>
      {site.federates && <p>{t('fediverse.copies')}</p>}
    </>
  );
}
