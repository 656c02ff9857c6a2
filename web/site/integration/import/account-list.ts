import { addressPattern, readAccountList, type AccountList } from '../../../../src/text/account-list.ts';
import { decodeList } from '../../../../src/text/list-table.ts';
import type { AccountListKind, ListedAccountInput } from './operations.generated.ts';

/** Longer than any address. */
const addressLengthMax = 400;

export async function readListFile(file: Blob): Promise<AccountList> {
  const [{ default: Papa }, bytes] = await Promise.all([import('papaparse'), file.arrayBuffer()]);
  return readAccountList(decodeList(new Uint8Array(bytes)), Papa);
}

/** The server reports the invalid addresses. The result is empty if there is no valid one at all. */
export function toAccountInputs({ accounts }: AccountList): ListedAccountInput[] {
  const inputs = accounts
    .filter(({ address }) => address !== '')
    .map(({ address, hideReposts, notify }) => ({ address: address.toLowerCase().slice(0, addressLengthMax), hideReposts, notify }));
  return inputs.some(({ address }) => addressPattern.test(address) && !address.includes('/')) ? inputs : [];
}

/** An unfamiliar name gets no guess, because following a list of blocked accounts would notify them all. */
export function guessKind(fileName: string): AccountListKind | undefined {
  if (/block/i.test(fileName)) return 'BLOCKS';
  if (/mute/i.test(fileName)) return 'MUTES';
  return /following/i.test(fileName) ? 'FOLLOWS' : undefined;
}
