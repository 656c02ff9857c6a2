export interface Rejected {
  readonly line: number;
  /** Products act on these codes, so they are permanent. */
  readonly code:
    | 'row-invalid'
    | 'conflict'
    | 'user-not-found'
    | 'user-rejected'
    | 'post-not-found'
    | 'handle-taken'
    | 'account-suspended'
    | 'account-deleted';
  readonly message: string;
}

export type Outcome = 'created' | 'unchanged' | Rejected;

export interface MigrationResult {
  readonly created: number;
  /** The rows that were migrated before. */
  readonly unchanged: number;
  readonly rejected: readonly Rejected[];
}

export function addOutcomes({ created, unchanged, rejected }: MigrationResult, outcomes: readonly Outcome[]): MigrationResult {
  return {
    created: created + outcomes.filter((outcome) => outcome === 'created').length,
    unchanged: unchanged + outcomes.filter((outcome) => outcome === 'unchanged').length,
    rejected: [...rejected, ...outcomes.filter((outcome) => typeof outcome === 'object')],
  };
}

export function notFound(line: number, type: 'user' | 'post', id: string): Rejected {
  const message = `The ${type} ${JSON.stringify(id)} has not been migrated, or was deleted. If it is missing, send it and then this row again.`;
  return { line, code: `${type}-not-found`, message };
}

/** Compares a row with what has its id already. Each entry of `differs` says whether that field differs. */
export function compare(line: number, type: 'user' | 'post', id: string, differs: Readonly<Record<string, boolean>>): Outcome {
  const fields = Object.keys(differs).filter((name) => differs[name]);
  if (fields.length === 0) return 'unchanged';
  const message = `The ${type} ${JSON.stringify(id)} exists already, and differs in ${fields.join(', ')}. Starling keeps the existing ${fields.length === 1 ? 'value' : 'values'}.`;
  return { line, code: 'conflict', message };
}
