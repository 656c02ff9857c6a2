import type { PostDetails } from '../network/content/posts/details.ts';
import type { PostId } from '../network/model/values/post-id.ts';
import { type AuthoredPost, importedPostId } from './authors.ts';
import type { ImageReference } from './images/files.ts';
import type { FileUser } from './users.ts';

export interface ImportedPost {
  readonly postId: PostId;
  readonly author: FileUser;
}

/** Posts by their id in the file. */
export type ImportedPosts = Map<string, ImportedPost>;

export interface LinkedPost extends ImportedPost {
  readonly text: string;
  readonly details: PostDetails | undefined;
  readonly images: readonly ImageReference[] | undefined;
  readonly line: number | undefined;
  readonly editedAt: number | undefined;
  /** An earlier import is known to have created this post. */
  readonly exists: boolean;
  readonly isPresumedPrivate: boolean;
  readonly isReply: boolean;
  /** Each of these is undefined if the referenced post is not in the file. */
  readonly parent: ImportedPost | undefined;
  readonly quoted: ImportedPost | undefined;
  readonly reposted: ImportedPost | undefined;
}

/** Resolves the post that each post replies to, quotes or reposts. Adds the posts to `imported`. */
export async function* withLinks(
  batches: AsyncIterable<readonly AuthoredPost[]>,
  imported: ImportedPosts,
): AsyncGenerator<readonly LinkedPost[]> {
  for await (const batch of batches) {
    yield batch.map((post) => {
      const { id, replyTo, reposts, author, authorKey, fingerprint, text, time, details, images, line, editedAt, existingId } = post;
      const postId = existingId ?? importedPostId(authorKey, fingerprint, time);
      const [parent, reposted, quoted] = [replyTo, reposts, post.quotes].map((other) =>
        other === undefined ? undefined : imported.get(other),
      );
      // A reference to a repost resolves to the original post.
      if (id !== undefined) imported.set(id, reposted ?? { postId, author });
      return {
        author,
        text,
        details,
        images: reposted ? undefined : images,
        line,
        editedAt,
        exists: existingId !== undefined,
        isPresumedPrivate: post.isPresumedPrivate ?? false,
        isReply: replyTo !== undefined,
        postId,
        parent,
        reposted,
        quoted,
      };
    });
  }
}
