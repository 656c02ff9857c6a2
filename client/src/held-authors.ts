import type { MigrationRow } from './migration-rows.ts';

/**
 * The users whose rows were invalid in one migration. Such a row may have said that the account is private. The server holds back their
 * posts too, but it cannot if the row had no valid id.
 */
export class HeldAuthors {
  readonly #ids = new Set<string>();
  #hasUnknown = false;

  /** Takes note of a rejected row. */
  add(row: MigrationRow, code: string): void {
    if (row.type !== 'user' || code !== 'row-invalid') return;
    if (['string', 'number', 'bigint'].includes(typeof row.id)) this.#ids.add(String(row.id));
    else this.#hasUnknown = true;
  }

  /** Returns the reason why the row must not be sent, if there is one. */
  explain(row: MigrationRow): string | undefined {
    if (row.type !== 'post' || row.deleted || !(this.#hasUnknown || this.#ids.has(String(row.author)))) return undefined;
    const cause = this.#ids.has(String(row.author)) ? "The author's row was rejected" : "A user's row has no id";
    return `${cause}, so it is unknown whether the author's account is private. Correct that row, and run the migration again.`;
  }
}
