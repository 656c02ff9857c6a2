import { isStorable } from '../../actors/decider.ts';
import { limits } from '../../config/limits.ts';
import { parseListTitle } from '../../network/feeds/lists/events.ts';
import type { ReadContext } from '../archive/reading.ts';
import { ImportFileError } from '../text/import-file-error.ts';
import type { InputFile } from '../text/input-file.ts';
import { separators } from '../text/layout.ts';
import { readBeginning } from '../text/lines.ts';
import { firstRows, isBlank, readCells, type Row } from '../text/rows.ts';
import { quote } from '../users.ts';
import { addressPattern } from '../../text/account-list.ts';

// Starling's and Mastodon's `lists.csv` has one row per member and no header: `Friends,ada@example.org`.

interface ListMember {
  readonly title: string;
  readonly address: string;
}

/**
 * `originalTitles` maps titles whose formulas were escaped to what their owner wrote.
 * @throws {ImportFileError}
 */
export async function readLists(file: InputFile, originalTitles: ReadonlyMap<string, string>, reading: ReadContext): Promise<ListMember[]> {
  const beginning = (await readBeginning(file)).replaceAll(/\r\n?/g, '\n');
  const separator = separators.find((each) => firstRows(beginning, each).some(addressIn)) ?? ',';
  const members: ListMember[] = [];
  for await (const { rows, lineOf } of readCells(file, separator)) {
    for (const [at, row] of rows.entries()) {
      const [address] = addressIn(row) ?? [];
      if (address === undefined) {
        if (isBlank(row) || row[0]!.startsWith('sep=') || /^account(?: address)?$/i.test(row[1] ?? '')) continue;
        throw new ImportFileError(
          file,
          lineOf(at),
          'expected a list title and an account address in each row, such as: Friends,ada@example.org',
        );
      }
      members.push(reading.retain(file, { title: originalTitles.get(row[0]!) ?? requireListTitle(file, lineOf(at), row[0]!), address }));
    }
  }
  return members;
}

/** @throws {ImportFileError} */
export function requireListTitle(file: InputFile, line: number | undefined, text: string): string {
  const title = parseListTitle(text);
  if (title !== undefined && isStorable(title)) return title;
  throw new ImportFileError(
    file,
    line,
    `${quote(text)} is not a valid list title: it must have 1 to ${limits.listTitleLengthMax} characters`,
  );
}

function addressIn(row: Row): RegExpExecArray | null {
  return isBlank(row.slice(2)) ? addressPattern.exec(row[1]?.trim() ?? '') : null;
}
