import { addressPattern, readAccountList, type AccountList } from '../../../../src/text/account-list.ts';
import { decodeFile } from '../../../../src/text/decoder.ts';
import type { ListedAccountInput } from './operations.generated.ts';

/** Longer than any address. */
const addressLengthMax = 400;

/** Returns undefined if the file has an unsupported encoding. */
export async function readListFile(file: Blob): Promise<AccountList | undefined> {
  const [{ default: Papa }, bytes] = await Promise.all([import('papaparse'), file.arrayBuffer()]);
  const text = decodeFile(new Uint8Array(bytes));
  return text === undefined ? undefined : readAccountList(text, Papa);
}

/** The server reports the invalid addresses. The result is empty if there is no valid one at all. */
export function toAccountInputs({ accounts }: AccountList): ListedAccountInput[] {
  const inputs = accounts
    .filter(({ address }) => address !== '')
    .map(({ address, hideReposts, notify }) => ({ address: address.toLowerCase().slice(0, addressLengthMax), hideReposts, notify }));
  return inputs.some(({ address }) => addressPattern.test(address) && !address.includes('/')) ? inputs : [];
}
