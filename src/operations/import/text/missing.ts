/** Words that R, pandas, Julia, JavaScript, databases and spreadsheets write where there is no value. */
const missing = /^(?:NA|N\/A|NaN|nan|NaT|missing|undefined|null|NULL|None|<NA>|\\N|#N\/A)$/;
/** Those of them that nobody posts as a text of one word. */
const missingText = /^(?:NA|NaN|NULL|<NA>|\\N|#N\/A)$/;

export function isMissing(cell: string): boolean {
  return missing.test(cell.trim());
}

export function isMissingText(cell: string): boolean {
  return missingText.test(cell.trim());
}
