import { rootUrl } from '../base/urls.ts';
import { t } from '../base/texts.ts';
import { showToast } from './toast.tsx';

/** Reloads the page if the server responds. Otherwise a reload would replace the running site with an error page. */
export async function reloadIfReachable(): Promise<void> {
  const response = await fetch(rootUrl, { cache: 'no-store' }).catch(() => undefined);
  if (response?.ok) location.reload();
  else showToast(t('connection.check'));
}
