import { isStorable } from '../../../actors/decider.ts';
import type { Handle } from '../../../events/ids.ts';
import { limits } from '../../../limits.ts';
import { readHandle } from '../../../network/accounts/names.ts';
import { parseListTitle } from '../../../network/lists/events.ts';
import { ImportFileError } from '../text/import-file-error.ts';
import { separators } from '../text/layout.ts';
import { readBeginning } from '../text/lines.ts';
import { firstRows, isBlank, readCells, type Row } from '../text/rows.ts';
import { quote } from '../users.ts';

// `lists.csv` of Starling and Mastodon has a row for each member, and no header: `Friends,ada@example.org`.

interface Listed {
  readonly title: string;
  /** Undefined for somebody of a third server, whose handle is another's here. */
  readonly member: Handle | undefined;
}

/** `home`: the host of the archive. @throws {ImportFileError} */
export async function readLists(path: string, home: string | undefined): Promise<Listed[]> {
  const beginning = (await readBeginning(path)).replaceAll(/\r\n?/g, '\n');
  const separator = separators.find((each) => firstRows(beginning, each).some(addressIn)) ?? ',';
  const listed: Listed[] = [];
  for await (const { rows, lineOf } of readCells(path, separator)) {
    for (const [at, row] of rows.entries()) {
      const [, name, host] = addressIn(row) ?? [];
      if (host === undefined) {
        if (isBlank(row) || row[0]!.startsWith('sep=') || /^account(?: address)?$/i.test(row[1] ?? '')) continue;
        throw new ImportFileError(path, lineOf(at), 'a title and an address are wanted in each row, such as: Friends,ada@example.org');
      }
      // A Mastodon at social.example.org may have addresses at example.org.
      const isAtHome = home !== undefined && `.${home}`.endsWith(`.${host.toLowerCase()}`);
      listed.push({ title: titleIn(path, lineOf(at), row[0]!), member: isAtHome ? readHandle(name!) : undefined });
    }
  }
  return listed;
}

/** @throws {ImportFileError} */
export function titleIn(path: string, line: number | undefined, text: string): string {
  const title = parseListTitle(text);
  if (title !== undefined && isStorable(title)) return title;
  throw new ImportFileError(path, line, `${quote(text)} is no title of a list: 1 to ${limits.listTitleLengthMax} characters are wanted`);
}

function addressIn(row: Row): RegExpExecArray | null {
  return isBlank(row.slice(2)) ? /^@?([^\s@,;"]+)@([^\s@,;"]+)$/.exec(row[1]?.trim() ?? '') : null;
}
