/** Why a row was not applied or, in a comparison, how it disagrees. */
export interface Refusal {
  /** Products act on these codes, so they are permanent. */
  readonly code:
    | 'row-invalid'
    | 'conflict'
    | 'outdated'
    | 'changed-in-starling'
    | 'user-not-found'
    | 'user-rejected'
    | 'channel-not-found'
    | 'channel-rejected'
    | 'channel-suspended'
    | 'post-not-found'
    | 'post-deleted'
    | 'audience-unclear'
    | 'limit-reached'
    | 'handle-taken'
    | 'account-suspended'
    | 'account-deleted'
    | 'missing'
    | 'different'
    | 'extra';
  readonly message: string;
}

export interface Rejected extends Refusal {
  /** 0 if it concerns something that has no row. */
  readonly line: number;
}

export type Outcome = 'created' | 'updated' | 'unchanged' | Refusal;

export interface MigrationResult {
  readonly created: number;
  /** Includes deletions. */
  readonly updated: number;
  /** The rows with which Starling agreed already. */
  readonly unchanged: number;
  readonly rejected: readonly Rejected[];
}

export function summarize(outcomes: Iterable<readonly [{ readonly line: number }, Outcome]>): MigrationResult {
  const result = { created: 0, updated: 0, unchanged: 0, rejected: [] as Rejected[] };
  for (const [{ line }, outcome] of outcomes) {
    if (typeof outcome === 'string') result[outcome] += 1;
    else result.rejected.push({ line, ...outcome });
  }
  return result;
}

export const codeOf = (outcome: Outcome): Refusal['code'] | undefined => (typeof outcome === 'object' ? outcome.code : undefined);

/** For messages, such as `user "42"`. */
export const named = (type: 'user' | 'channel' | 'post', id: string): string => `${type} ${JSON.stringify(id)}`;

export function notFound(type: 'user' | 'channel' | 'post', id: string): Refusal {
  const message = `The ${named(type, id)} has not been migrated, or was deleted. Send its row, with "deleted" if it is gone, and then this row again.`;
  return { code: `${type}-not-found`, message };
}

export const handleTaken = (handle: string): Refusal => ({
  code: 'handle-taken',
  message: `The handle "${handle}" is taken. Choose another, or omit it.`,
});

export const changedInStarling: Refusal = { code: 'changed-in-starling', message: 'It was changed in Starling, and that change is kept.' };

export const postDeleted: Refusal = {
  code: 'post-deleted',
  message: 'It was deleted, and a migration does not bring it back. Use a new id for another post.',
};
