import { useState } from 'preact/hooks';
import { siteUrl } from '../../../base/urls.ts';
import { ApiError, clearRejectedToken, token } from '../../../base/api.ts';
import { language, t } from '../../../base/texts.ts';
import { Form } from '../../../ui/form.tsx';
import { viewer } from '../../model/viewer.ts';
import type { ServerMessage } from '../../../../src/i18n/server-message.ts';

/** Long enough for the browser to start saving the file. */
const revokeDelayMs = 60_000;

export function ExportData() {
  const [isExporting, setExporting] = useState(false);
  const save = async () => {
    setExporting(true);
    const href = URL.createObjectURL(await download().finally(() => setExporting(false)));
    Object.assign(document.createElement('a'), { href, download: `${viewer.peek()?.handle}.zip` }).click();
    setTimeout(() => URL.revokeObjectURL(href), revokeDelayMs);
  };
  return (
    <section>
      <h2>{t('export.title')}</h2>
      <p>{t('export.intro')}</p>
      <Form submit={isExporting ? t('common.wait') : t('export.start')} kind="" onSubmit={save}>
        {null}
      </Form>
    </section>
  );
}

/** Uses `fetch`, because a download link would put the token into proxy logs. */
async function download(): Promise<Blob> {
  const requestToken = token.peek();
  const response = await fetch(`${siteUrl('/export')}?language=${language}`, {
    headers: { authorization: `Bearer ${requestToken}` },
  }).catch(throwInterrupted);
  if (response.ok) return response.blob().catch(throwInterrupted);
  if (response.status === 401) clearRejectedToken(requestToken);
  const { error } = (await response.json().catch(throwInterrupted)) as { error?: ServerMessage & { code: string } };
  if (!error?.message) throwInterrupted();
  throw new ApiError(error, error.code);
}

function throwInterrupted(): never {
  throw new ApiError(t('export.interrupted'), 'OFFLINE');
}
