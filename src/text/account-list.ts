import { parseBoolean } from './cells.ts';
import { readListTable, type CsvParser, type ListFormat, type ListTable } from './list-table.ts';

export interface ListedAccount {
  /** It may be invalid. */
  readonly address: string;
  readonly hideReposts: boolean;
  readonly notify: boolean;
  readonly line: number;
}

export interface AccountList extends Pick<ListTable, 'unusedColumns' | 'unclear'> {
  readonly accounts: readonly ListedAccount[];
  /** The addresses in the rows that are marked as private or deleted. */
  readonly excluded: readonly string[];
  /** What the header reveals. Lists of blocks have none. */
  readonly kind: 'follows' | 'mutes' | 'accounts' | undefined;
}

export const addressPattern = /^@?([^\s@,;"]+)@([^\s@,;"]+)$/;

const format: ListFormat = {
  columns: ['accountaddress', 'showboosts', 'notifyonnewposts'],
  defaultColumns: ['accountaddress'],
  unsupported: ['languages', 'hidenotifications'],
};

/** Reads a follow, block or mute list of Mastodon, GoToSocial, Misskey or Starling, with one address such as `ada@example.org` in each row. */
export function readAccountList(text: string, csv: CsvParser): AccountList {
  const { header, rows, unusedColumns, unclear } = readListTable(text, csv, format);
  const accounts = rows
    .filter(({ isExcluded }) => !isExcluded)
    .map(({ cell, line }) => ({
      address: cell('accountaddress'),
      hideReposts: parseBoolean(cell('showboosts')) === false,
      notify: parseBoolean(cell('notifyonnewposts')) === true,
      line,
    }));
  const excluded = rows.filter(({ isExcluded }) => isExcluded).map(({ cell }) => cell('accountaddress'));
  // A mute here always hides notifications, which is what nearly every list asks for.
  const isHonored = (name: string) => /^hide.?notifications$/i.test(name);
  const showsNotifications = rows.some(({ cell }) => parseBoolean(cell('hidenotifications')) === false);
  const ignored = [...unusedColumns.filter((name) => !isHonored(name)), ...(showsNotifications ? ['Hide notifications'] : [])];
  return { accounts, excluded, kind: kindOf(header), unusedColumns: ignored, unclear };
}

function kindOf(header: readonly string[]): AccountList['kind'] {
  // With a column of followers, it is a table of many people's follows.
  if (header.length === 0 || header.some((name) => /^follower(?:id|handle|name|number)?$/.test(name))) return undefined;
  return header.includes('hidenotifications') ? 'mutes' : header.includes('showboosts') ? 'follows' : 'accounts';
}
