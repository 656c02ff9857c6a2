import { parseBoolean } from './cells.ts';
import { readListTable, type CsvParser, type ListFormat, type ListRow, type ListTable } from './list-table.ts';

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
  /** What the header reveals. `plain` is a list without one, such as every export of blocks. Undefined for a file of another format. */
  readonly kind: 'follows' | 'mutes' | 'accounts' | 'plain' | undefined;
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
  return { accounts, excluded, kind: kindOf(header, rows[0]), unusedColumns: ignored, unclear };
}

function kindOf(header: readonly string[], first: ListRow | undefined): AccountList['kind'] {
  // A second address would make the row a pair of users.
  if (header.length === 0)
    return first && addressPattern.test(first.cell('accountaddress')) && !/.@.+@/.test(first.text) ? 'plain' : undefined;
  // With a column of followers, it is a table of many people's follows.
  if (header.some((name) => /^follower(?:id|handle|name|number)?$/.test(name))) return undefined;
  return header.includes('hidenotifications') ? 'mutes' : header.includes('showboosts') ? 'follows' : 'accounts';
}

/** An unfamiliar name gets no guess, because following a list of blocked accounts would notify them all. */
export function guessListKind(fileName: string): 'FOLLOWS' | 'BLOCKS' | 'MUTES' | undefined {
  if (/block(?:s|ed|ing|list|(?![a-z]))/i.test(fileName)) return 'BLOCKS';
  if (/(?<![a-z])mute(?:[ds]|list|(?![a-z]))/i.test(fileName)) return 'MUTES';
  return /following/i.test(fileName) ? 'FOLLOWS' : undefined;
}
