import type { RowHiding, Table } from '../../../projections/tables/table.ts';

/** What happens to the rows that `PostDeleted` removes, if the deletion is a removal that can still be undone. */
export type RemovalPolicy<Column extends string = string> =
  /** They stay until the deletion is final. Use it if every query also reads the post. */
  | 'keep'
  /** They leave the table until the post is restored. Use it if they are counted, paginated, or read without the post. */
  | RowHiding<Column>
  /** They are deleted at once, and do not return. */
  | 'delete';

export function withRemovalPolicy<Declared extends Table>(declared: Declared, policy: RemovalPolicy = 'keep'): Declared {
  const remove = declared.removedBy?.PostDeleted;
  if (remove === undefined || policy === 'delete') return declared;
  const removedBy: Table['removedBy'] = {
    ...declared.removedBy,
    PostDeleted: (event, context) => (event.restorable ? [] : remove(event, context)),
    PostPurged: ({ postId }, context) => remove({ type: 'PostDeleted', postId }, context),
  };
  return { ...declared, removedBy, ...(policy !== 'keep' && { hiding: policy }) };
}

// A reaction can be recorded just after its post was removed, and must be there when the post returns. These conditions for `unless` therefore
// include removed posts. `condition` refers to the post as `posts`.

export const hasPost = (condition: string): string[] =>
  ['posts', 'hidden_posts'].map((table) => `exists (select from schema.${table} posts where ${condition})`);

export const hasNoPost = (condition: string): string => `not ${hasPost(condition).join(' and not ')}`;
