import type { PostReference, UserReference } from '../../../../bin/extension.d.ts';
import type { PostRow } from '../../model/rows/post-row.ts';
import type { UserRow } from '../../model/rows/user-row.ts';

/**
 * The posts and users that an extension has received during one request. Only these can be returned to the client, so neither a
 * constructed object nor one that was cached for another viewer can bypass the visibility rules.
 */
export class References {
  readonly #posts = new Map<object, PostRow>();
  readonly #users = new Map<object, UserRow>();

  toPost(row: PostRow): PostReference {
    const reference = { id: row.id, userId: row.author.id };
    this.#posts.set(reference, row);
    return reference;
  }

  toUser(row: UserRow): UserReference {
    const reference = { id: row.id };
    this.#users.set(reference, row);
    return reference;
  }

  postOf(reference: object): PostRow | undefined {
    return this.#posts.get(reference);
  }

  userOf(reference: object): UserRow | undefined {
    return this.#users.get(reference);
  }
}
