import type { Connection } from '../../../gateway/connections.ts';
import type { PostRow } from '../rows/post-row.ts';
import type { UserRow } from '../rows/user-row.ts';
import type { UserError } from '../user-errors.ts';

/**
 * The value that represents a GraphQL type: resolvers return it, and the resolvers of the type's own fields receive it. Features add their types
 * with `declare module`. A type that is not listed is represented by an object with all its fields.
 */
export interface Sources {
  User: UserRow;
  Post: PostRow;
  PostConnection: Connection<PostRow>;
  UserError: UserError;
}
