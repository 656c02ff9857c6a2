import type { AccountListKind, ListedAccountInput } from './operations.generated.ts';

/** Longer than any address. */
const cellLengthMax = 400;

/**
 * Reads a follow, block or mute list of Mastodon, GoToSocial, Misskey or Starling. Only some have a header. The columns that matter contain no
 * commas, so splitting the lines is enough. The result is empty if the first column has no address at all.
 */
export function readAccountList(text: string): ListedAccountInput[] {
  const rows = text
    .split(/[\r\n]+/)
    .map((line) => line.split(/[,;\t]/).map((cell) => cell.replaceAll('"', '').trim().toLowerCase().slice(0, cellLengthMax)))
    .filter(([first]) => first !== '');
  const header = rows[0]?.[0] === 'account address' ? rows.shift()! : [];
  const accounts = rows.map((row) => ({
    address: row[0]!,
    hideReposts: row[header.indexOf('show boosts')] === 'false',
    notify: row[header.indexOf('notify on new posts')] === 'true',
  }));
  return accounts.some(({ address }) => /^@?[^\s@/]+@[^\s@/]+$/.test(address)) ? accounts : [];
}

/** An unfamiliar name gets no guess, because following a list of blocked accounts would notify them all. */
export function guessKind(fileName: string): AccountListKind | undefined {
  if (/block/i.test(fileName)) return 'BLOCKS';
  if (/mute/i.test(fileName)) return 'MUTES';
  return /following/i.test(fileName) ? 'FOLLOWS' : undefined;
}
