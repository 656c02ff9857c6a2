import { useEffect, useState } from 'preact/hooks';
import { execute } from '../../../base/api.ts';
import { language, t } from '../../../base/texts.ts';
import { storageUseQuery, type StorageUseQuery } from './storage-use.generated.ts';

const formatSize = (bytes: number): string =>
  (bytes / 1e6).toLocaleString(language, { style: 'unit', unit: 'megabyte', maximumFractionDigits: 1 });

/** Shows how much space the viewer's media takes up. */
export function StorageUse() {
  const [use, setUse] = useState<StorageUseQuery['storageUse'] | null>(null);
  useEffect(() => {
    void execute(storageUseQuery)
      .then((data) => setUse(data.storageUse))
      .catch(() => undefined);
  }, []);
  if (!use) return null;
  const size = formatSize(use.bytes);
  return (
    <section>
      <h2>{t('media.storage')}</h2>
      <p>{use.bytesMax === null ? t('media.storageUsed', { size }) : t('media.storageUsedOf', { size, max: formatSize(use.bytesMax) })}</p>
    </section>
  );
}
