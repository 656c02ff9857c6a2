import { useState } from 'preact/hooks';
import { to } from '../../../base/urls.ts';
import { ApiError, sessionEnded, token } from '../../../base/api.ts';
import { language, t } from '../../../base/texts.ts';
import { Form } from '../../../ui/form.tsx';
import { viewer } from '../../model/viewer.ts';
import type { ServerMessage } from '../../../../src/i18n/server-message.ts';

/** By then every browser has begun to save it. */
const keptMs = 60_000;

export function ExportData() {
  const [isPacking, setPacking] = useState(false);
  const save = async () => {
    setPacking(true);
    const href = URL.createObjectURL(await download().finally(() => setPacking(false)));
    Object.assign(document.createElement('a'), { href, download: `${viewer.peek()?.handle}.zip` }).click();
    setTimeout(() => URL.revokeObjectURL(href), keptMs);
  };
  return (
    <section>
      <h2>{t('export.title')}</h2>
      <p>{t('export.intro')}</p>
      <Form submit={isPacking ? t('common.wait') : t('export.start')} kind="" onSubmit={save}>
        {null}
      </Form>
    </section>
  );
}

/** Not by a link, which would carry a secret into the logs of proxies. */
async function download(): Promise<Blob> {
  const requestToken = token.peek();
  const response = await fetch(`${to('/export')}?language=${language}`, { headers: { authorization: `Bearer ${requestToken}` } }).catch(
    brokeOff,
  );
  if (response.ok) return response.blob().catch(brokeOff);
  if (response.status === 401) sessionEnded(requestToken);
  const { error } = (await response.json().catch(brokeOff)) as { error?: ServerMessage & { code: string } };
  if (!error?.message) brokeOff();
  throw new ApiError(error, error.code);
}

function brokeOff(): never {
  throw new ApiError(t('export.interrupted'), 'OFFLINE');
}
