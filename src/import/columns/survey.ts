import type { ReadContext } from '../archive/reading.ts';
import type { Layout } from '../text/layout.ts';
import { fieldNamesOf } from '../text/record-rows.ts';
import { readRecords, type RecordPath } from '../text/records.ts';
import { ignoredNamesMax } from './ignored.ts';
import { accountFor, accountForUnnamed, findMarkUnlessIgnored, type MarkColumn } from './marks.ts';

export interface SurveyedColumns {
  /** Includes the marks that the first records of a JSON file lack. */
  readonly layout: Layout;
  readonly marks: readonly MarkColumn[];
}

/**
 * Accounts for the columns other than `used`: each one either marks rows as private or deleted, or is reported as ignored.
 * @throws {ImportFileError}
 */
export async function surveyColumns(
  path: string,
  layout: Layout,
  used: readonly (number | undefined)[],
  reading: ReadContext,
): Promise<SurveyedColumns> {
  if (layout.header === undefined) {
    reading.ignored.add(
      path,
      'columns',
      layout.first?.flatMap((cell, at) => (used.includes(at) || cell === '' ? [] : `number ${at + 1}`)) ?? [],
    );
    return { layout, marks: [] };
  }
  const header = [...layout.header];
  const usedNames = new Set(used.map((at) => header[at ?? -1]));
  const others = layout.records
    ? [...(await readFieldNames(path, layout.records, reading))].flatMap((name) =>
        usedNames.has(name) ? [] : { name, at: header.indexOf(name) },
      )
    : header.flatMap((name, at) => (used.includes(at) ? [] : { name: name.trim(), at }));
  // A column that is read, such as "visibility", marks rows only by the values that the operator has chosen.
  const marks = header.flatMap((name, at): MarkColumn | never[] => {
    const mark = used.includes(at) ? reading.chosenValues?.applyTo(name, undefined) : undefined;
    return mark ? { name: name.trim(), at, mark } : [];
  });
  for (const { name, at } of others) {
    const label = name || `number ${at + 1}`;
    const mark = name === '' ? accountForUnnamed(label, path, reading) : accountFor(name, path, reading);
    if (mark) marks.push({ name: label, mark, at: at < 0 ? header.push(name) - 1 : at });
  }
  return { layout: { ...layout, header }, marks };
}

/** Reads the whole file, because a field such as `deleted_at` may occur only in its last record. */
async function readFieldNames(path: string, records: RecordPath, reading: ReadContext): Promise<Set<string>> {
  const names = new Set<string>();
  for await (const batch of readRecords(path, records)) {
    reading.signal.throwIfAborted();
    for (const name of batch.records.flatMap(fieldNamesOf))
      if (!names.has(name) && (names.size < ignoredNamesMax || findMarkUnlessIgnored(name, reading))) names.add(reading.retain(path, name));
  }
  return names;
}
