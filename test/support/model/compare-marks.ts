import { rowsOf, type CompareContext } from './compare-rows.ts';
import { markTables, type MarksModel, type MarkTable } from './marks-model.ts';
import { live } from '../../../src/network/model/sql/live-schema.ts';

/** Compares likes, reposts, bookmarks, hashtags, blocks and mutes with the model, row by row. */
export async function compareMarks(comparing: CompareContext, marks: MarksModel): Promise<void> {
  for (const table of Object.keys(markTables) as MarkTable[]) await compareTable(comparing, marks, table);
}

async function compareTable({ session, findings, report, signal }: CompareContext, marks: MarksModel, table: MarkTable): Promise<void> {
  const [one, other] = markTables[table];
  const expected = marks.rows[table];
  const total = [...expected.values()].reduce((sum, { size }) => sum + size, 0);
  // The reactions to a removed post wait for its restoration.
  const removed = table === 'hashtags' ? [] : await session.query<{ id: string }>({ text: `select id from ${live}.hidden_posts` });
  const seen = new Set<string>();
  const key = table === 'hashtags' || table === 'blocks' || table === 'mutes' ? [one, other] : [other, one];
  for await (const row of rowsOf<Readonly<Record<string, string>>, string>(session, table, `${one}, ${other}, place`, key, signal)) {
    const [a, b] = [row[one]!, row[other]!];
    if (removed.some(({ id }) => id === a)) continue;
    const place = expected.get(a)?.get(b);
    // Hashtags are user content, so they are left out of messages.
    const label = `${table} of ${a}${table === 'hashtags' ? '' : ` and ${b}`}`;
    if (place === undefined) findings.addFault('marks', `${label}: unexpected, the log has none`);
    else if (place !== row['place']) findings.addFault('marks', `${label}: the position differs`);
    seen.add(`${a} ${b}`);
    if (seen.size % 1_000 === 0) report({ phase: table, done: seen.size, total, unit: table });
  }
  for (const [a, others] of expected)
    for (const b of others.keys()) if (!seen.has(`${a} ${b}`)) findings.addFault('marks', `${table} of ${a}: missing`);
  findings.markChecked('read models', { [table]: seen.size });
}
