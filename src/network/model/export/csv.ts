// Some spreadsheets split a line at semicolons or tabs regardless of quotes, so a cell may also begin after one of these or on a new line.
// No formula begins with `-)`. Text that already has an apostrophe gets another, so that two different texts never become the same.
const formulaStart = /(?<=^|[\r\n\t;])(?='*(?:[^\S\r\n\t]|")*[=+\-@＝＋－＠](?!\)))/gu;

/** Puts an apostrophe before anything that a spreadsheet would evaluate as a formula. */
export function escapeFormulas(text: string): string {
  return text.replaceAll(formulaStart, "'");
}

/** A quoted cell that is safe to open in a spreadsheet. */
export function csvCell(text: string): string {
  return `"${escapeFormulas(text).replaceAll('"', '""')}"`;
}

export function csvLine(cells: readonly string[]): string {
  return `${cells.map(csvCell).join(',')}\r\n`;
}
