import type { Handle } from '../../platform/handle.ts';
import { parseHandleInput } from '../../network/model/lookups.ts';
import type { ReadContext } from '../archive/reading.ts';
import { type Skipped, skippedItem } from '../skipped.ts';
import { ImportFileError } from '../text/import-file-error.ts';
import type { InputFile } from '../text/input-file.ts';
import { columnName, findHeader, isCommentOrBlank, type Layout } from '../text/layout.ts';
import { readBeginning } from '../text/lines.ts';
import { readCells } from '../text/rows.ts';
import { quote } from '../users.ts';
import type { FollowOptions } from '../../network/graph/follow-options/events.ts';
import type { AddressListKind } from './remote-accounts.ts';

// Mastodon and Starling export follows, blocks and mutes with one address in each row, such as `ada@example.org`. Blocks have no header.

export const addressPattern = /^@?([^\s@,;"]+)@([^\s@,;"]+)$/;
const addressColumn = 'account address';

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

/** Undefined unless the file has Mastodon's header. */
export async function findAddressHeader(file: InputFile): Promise<Layout | undefined> {
  return findHeader((await readBeginning(file)).replaceAll(/\r\n?/g, '\n'), (names) => names.includes(addressColumn));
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
  const layout = await findAddressHeader(file);
  let header = layout?.header?.map(columnName) ?? [addressColumn];
  let rowsToSkip = layout?.rowsAbove ?? 0;
  const [handles, leftOut]: [Set<Handle>, Skipped[]] = [new Set(), []];
  for await (const { rows, lineOf } of readCells(file, layout?.separator ?? ',')) {
    reading.signal.throwIfAborted();
    for (const [index, row] of rows.entries()) {
      if (rowsToSkip-- > 0 || isCommentOrBlank(row)) continue;
      const address = reading.retain(file, row[header.indexOf(addressColumn)]?.trim() ?? '');
      const handle = toLocalHandle(server, address, reading);
      if (handle !== undefined) {
        handles.add(handle);
        const options = parseFollowOptions(header, row);
        if (Object.keys(options).length > 0) followOptions.set(handle, options);
      } else if (addressPattern.test(address)) {
        if (reading.remoteAccounts) reading.remoteAccounts.add(kind, address, parseFollowOptions(header, row));
        else leftOut.push(skippedAddress(kind, server, address));
      } else {
        // Concatenated files repeat their header.
        header = row.map(columnName);
        if (!header.includes(addressColumn))
          throw new ImportFileError(file, lineOf(index), `${quote(address)} is not an account address such as ada@example.org`);
      }
    }
  }
  return { handles: [...handles], followOptions, leftOut };
}

function parseFollowOptions(header: readonly string[], row: readonly string[]): Partial<FollowOptions> {
  const cell = (name: string) => row[header.indexOf(name)]?.trim() ?? '';
  return {
    ...(/^(?:true|1)$/i.test(cell('notify on new posts')) && { notify: true }),
    ...(/^(?:false|0)$/i.test(cell('show boosts')) && { hideReposts: true }),
  };
}
