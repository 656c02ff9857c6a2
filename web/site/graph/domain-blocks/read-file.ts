import Papa from 'papaparse';
import { readDomainList } from '../../../../src/text/domain-list.ts';
import { decodeList } from '../../../../src/text/list-table.ts';
import { t } from '../../../base/texts.ts';
import { showToast } from '../../../ui/toast.tsx';

/** Reads Mastodon's `blocked_domains.csv`. If the file is unusable, it says why and returns undefined. */
export async function readDomains(file: File): Promise<string[] | undefined> {
  const { rules, unclear } = readDomainList(decodeList(new Uint8Array(await file.arrayBuffer())), Papa);
  if (!unclear && rules.length > 0) return rules.map(({ domain }) => domain);
  showToast(unclear ? t('listImport.unclearColumn', unclear) : t('domains.emptyFile'));
  return undefined;
}
