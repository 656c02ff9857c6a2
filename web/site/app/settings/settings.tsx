import { t } from '../../../base/texts.ts';
import { PageHeader } from '../../components/page-header.tsx';
import { LogOut } from '../../identity/accounts/log-out.tsx';
import { route } from '../../navigation/router.ts';
import { Overview } from './overview.tsx';
import { settingsPages } from './pages.tsx';
import './settings.css';

export function Settings() {
  const page = settingsPages.find(({ path }) => path === route.value.path);
  return (
    <>
      <PageHeader title={page?.title ?? t('settings.title')} hasBack={page !== undefined} parentPath="/settings">
        {!page && <LogOut />}
      </PageHeader>
      <div class="settings">{page ? <page.View /> : <Overview />}</div>
    </>
  );
}
