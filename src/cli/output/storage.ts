import type { Storage } from '../../node/storage.ts';
import { byteSize } from '../../text/megabytes.ts';
import { section } from '../terminal/arguments.ts';

export function describeStorage(storage: readonly Storage[] = []): string[] {
  const rows = storage.map(({ kind, stores, usedBytes, freeBytes }) => {
    const space =
      freeBytes === null
        ? `${byteSize(usedBytes)} used, no limit set`
        : `${byteSize(freeBytes)} free of ${byteSize(usedBytes + freeBytes)}`;
    return [kind === 'disk' ? 'disk' : 'NATS stream', `${space} (${stores.join(', ')})`] as const;
  });
  return rows.length > 0 ? section('Storage', rows) : [];
}
