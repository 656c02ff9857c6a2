import type { Handle } from '../../platform/handle.ts';
import { parseHandleInput } from '../../network/model/lookups.ts';
import type { ReadContext } from '../archive/reading.ts';
import { type Skipped, skippedItem } from '../skipped.ts';
import { ImportFileError } from '../text/import-file-error.ts';
import type { InputFile } from '../text/input-file.ts';
import { readBeginning, readLines } from '../text/lines.ts';
import { quote } from '../users.ts';
import type { FollowOptions } from '../../network/graph/follow-options/events.ts';
import type { AddressListKind } from './remote-accounts.ts';
import { addressPattern, readAccountList, type AccountList } from '../../text/account-list.ts';
import { describeUnclear } from '../../text/list-table.ts';
import { csvParser } from '../text/rows.ts';

/** Has only the options that are on, so that an import never turns off what was chosen here. */
export type FollowOptionsByHandle = ReadonlyMap<Handle, Partial<FollowOptions>>;

/** Returns undefined for an account on another server, because its handle may belong to someone else here. */
export function toLocalHandle(server: string | undefined, address: string, { remoteAccounts }: ReadContext): Handle | undefined {
  const [, name = '', host = ''] = addressPattern.exec(address) ?? [];
  if (remoteAccounts) return host.toLowerCase() === remoteAccounts.ownHost ? parseHandleInput(name) : undefined;
  // A Mastodon server at social.example.org may use addresses at example.org.
  return server !== undefined && `.${server}`.endsWith(`.${host.toLowerCase()}`) ? parseHandleInput(name) : undefined;
}

/** `kind` is a plural, such as "blocks". */
export function skippedAddress(kind: string, server: string | undefined, address: string): Skipped {
  const reason = server === undefined ? 'because the server that the file comes from is unknown: add --server HOST' : 'on other servers';
  return skippedItem(`${kind} ${reason}`, address);
}

/** Undefined unless the file is a list of addresses. */
export async function findListKind(file: InputFile): Promise<AccountList['kind']> {
  return readAccountList(await readBeginning(file), csvParser).kind;
}

/** @throws {ImportFileError} */
export async function readAddresses(
  file: InputFile | undefined,
  kind: AddressListKind,
  server: string | undefined,
  reading: ReadContext,
): Promise<{ handles: Handle[]; followOptions: FollowOptionsByHandle; leftOut: Skipped[] }> {
  const followOptions = new Map<Handle, Partial<FollowOptions>>();
  if (file === undefined) return { handles: [], followOptions, leftOut: [] };
  const { accounts, excluded, unusedColumns, unclear } = readAccountList(await readWhole(file, reading), csvParser);
  if (unclear) throw new ImportFileError(file, unclear.line, describeUnclear(unclear.column));
  reading.ignored.add(file, 'columns', unusedColumns);
  const handles = new Set<Handle>();
  const leftOut = excluded.map((address) => skippedItem(`${kind} that are marked as private or deleted`, address));
  for (const { address, notify, hideReposts, line } of accounts) {
    const handle = toLocalHandle(server, address, reading);
    const options = { ...(notify && { notify }), ...(hideReposts && { hideReposts }) };
    if (handle !== undefined) {
      handles.add(handle);
      if (notify || hideReposts) followOptions.set(handle, options);
    } else if (!addressPattern.test(address))
      throw new ImportFileError(file, line, `${quote(address)} is not an account address such as ada@example.org`);
    else if (reading.remoteAccounts) reading.remoteAccounts.add(kind, address, options);
    else leftOut.push(skippedAddress(kind, server, address));
  }
  return { handles: [...handles], followOptions, leftOut };
}

/** Each line is charged to the memory budget, because it becomes several objects. */
async function readWhole(file: InputFile, reading: ReadContext): Promise<string> {
  const retained: string[] = [];
  for await (const { lines } of readLines(file)) {
    reading.signal.throwIfAborted();
    for (const line of lines) retained.push(reading.retain(file, line));
  }
  return retained.join('\n');
}
