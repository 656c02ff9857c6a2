import { limits } from '../../../config/limits.ts';
import type { Context } from '../../model/context.ts';
import type { FailureCode } from './failures.ts';

export type ImportPhase = 'uploading' | 'queued' | 'reading' | 'images' | 'follows' | 'posts' | 'settings';
export type ImportedKind = 'posts' | 'images' | 'follows' | 'blocksAndMutes' | 'settings';
export type SkipReason =
  | 'existing'
  | 'reactions'
  | 'private'
  | 'media'
  | 'accounts'
  | 'edits'
  | 'invalid'
  | 'rejected'
  | 'rateLimited'
  | 'other';

/** It contains only counts and the names of accounts, files and columns, so that no text of the archive is stored outside the log. */
export interface ImportReport {
  /** `total` is 0 while it is unknown. */
  progress: { readonly phase: ImportPhase; readonly done: number; readonly total: number };
  readonly imported: { [Kind in ImportedKind]?: number };
  readonly skipped: { [Reason in SkipReason]?: number };
  madePrivate: boolean;
  /** Posts for all members of a members-only site, which became followers-only. */
  narrowed?: number;
  /** The files and columns that were not read. */
  ignored?: readonly string[];
  /** The first of the accounts that `skipped.accounts` counts. */
  skippedAccounts?: readonly string[];
  /** The server that the member named, if none of the listed accounts is on it. */
  unmatchedServer?: string;
}

export interface ImportOptions {
  /** Makes the account private and every imported post followers-only. */
  readonly followersOnly: boolean;
  /** Tweets are public unless their archive shows otherwise. */
  readonly wasPublic: boolean;
  /** The host that a follow list comes from. An archive names its own. */
  readonly server: string | undefined;
  /** The member says that a list without a header has accounts to follow. */
  readonly listsFollows: boolean;
}

export interface ImportTask extends ImportOptions {
  /** The member who uploaded the file. */
  readonly context: Context;
  /** The upload, alone in a temporary folder that the importer may write to. */
  readonly path: string;
  /** The importer updates it as it works. */
  readonly report: ImportReport;
  readonly signal: AbortSignal;
  /**
   * Counts toward the member's daily limits. Call it before writing.
   * @throws {ImportStopped}
   */
  charge(kind: 'posts' | 'images', amount: number): Promise<void>;
}

/**
 * Imports an untrusted file as the member who uploaded it. `src/import/member` implements it.
 * @throws {ImportStopped}
 */
export type Importer = (task: ImportTask) => Promise<void>;

/** An import ended early, for a reason that the member can act on. */
export class ImportStopped extends Error {
  readonly code: FailureCode;
  override readonly name = 'ImportStopped';
  constructor(code: FailureCode) {
    super(code);
    this.code = code;
  }
}

export function addCount<Key extends string>(counts: { [Name in Key]?: number }, key: Key, amount = 1): void {
  if (amount > 0) counts[key] = (counts[key] ?? 0) + amount;
}

/** The names are sorted, so that their order does not reveal which accounts exist but have blocked the member. */
export function addSkippedAccounts(report: Pick<ImportReport, 'skippedAccounts'>, names: readonly string[]): void {
  if (names.length === 0) return;
  const all = new Set([...(report.skippedAccounts ?? []), ...names]);
  report.skippedAccounts = [...all].toSorted().slice(0, limits.ownImportNamedAccountsMax);
}
