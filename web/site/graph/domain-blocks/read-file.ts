import Papa from 'papaparse';
import { readDomainList } from '../../../../src/text/domain-list.ts';
import { decodeFile } from '../../../../src/text/decoder.ts';
import { t } from '../../../base/texts.ts';
import { showToast } from '../../../ui/toast.tsx';

/** Reads Mastodon's `blocked_domains.csv`. If the file is unusable, it says why and returns undefined. */
export async function readDomains(file: File): Promise<string[] | undefined> {
  const text = decodeFile(new Uint8Array(await file.arrayBuffer()));
  if (text === undefined) return void showToast(t('listImport.notUtf8'));
  const { rules, unclear } = readDomainList(text, Papa);
  if (!unclear && rules.length > 0) return rules.map(({ domain }) => domain);
  showToast(unclear ? t('listImport.unclearColumn', unclear) : t('domains.emptyFile'));
  return undefined;
}
