import { signal } from '@preact/signals';
import { execute } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { mutateOnce } from '../../model/mutate.ts';
import { readListFile, toAccountInputs } from './account-list.ts';
import {
  accountListImportQuery,
  clearAccountListImportMutation,
  importAccountListMutation,
  type AccountListKind,
  type ListProgress,
} from './operations.generated.ts';

/** Keeps each request below the limit for a body. */
const batchSize = 250;

export const listProgress = signal<ListProgress | null>(null);

export async function loadListProgress(): Promise<void> {
  listProgress.value = (await execute(accountListImportQuery)).accountListImport;
}

export async function clearListImport(): Promise<void> {
  await mutateOnce(clearAccountListImportMutation);
  listProgress.value = null;
}

/** A list joins a running import, and replaces the report of a finished one. */
export async function importList(file: File, kind: AccountListKind): Promise<void> {
  const list = await readListFile(file);
  if (list === undefined) throw new Error(t('listImport.notUtf8'));
  if (list.unclear) throw new Error(t('listImport.unclearColumn', list.unclear));
  const accounts = toAccountInputs(list);
  if (accounts.length === 0) throw new Error(t('listImport.noAddresses'));
  await loadListProgress();
  if (listProgress.value?.pendingCount === 0) await clearListImport();
  try {
    while (accounts.length > 0) await mutateOnce(importAccountListMutation, { input: { kind, accounts: accounts.splice(0, batchSize) } });
  } finally {
    await loadListProgress();
  }
}
