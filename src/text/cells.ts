// How people and programs spell the names and values in a table.

/** Placeholders for missing values in R, pandas, Julia, JavaScript, databases and spreadsheets. */
const missing = /^(?:NA|N\/A|NaN|nan|NaT|missing|undefined|null|NULL|None|<NA>|\\N|#N\/A)$/;
/** The subset that is implausible as a one-word post. */
const missingText = /^(?:NA|NaN|NULL|<NA>|\\N|#N\/A)$/;

export function isMissing(cell: string): boolean {
  return missing.test(cell.trim());
}

export function isMissingText(cell: string): boolean {
  return missingText.test(cell.trim());
}

/** Spreadsheets translate TRUE and FALSE. Returns undefined for any other value, including an empty one. */
export function parseBoolean(cell: string): boolean | undefined {
  if (/^(?:true|wahr|vrai|verdadero|t|yes|y|1|1\.0)$/i.test(cell.trim())) return true;
  return /^(?:false|falsch|faux|falso|f|no|n|0|0\.0)$/i.test(cell.trim()) ? false : undefined;
}

/** Normalizes a name to lowercase words separated by spaces. */
export function normalizeName(cell: string): string {
  return cell
    .trim()
    .replace(/([a-z])([A-Z])/g, '$1 $2')
    .toLowerCase()
    .replace(/[\s_.-]+/g, ' ');
}
