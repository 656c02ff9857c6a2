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
