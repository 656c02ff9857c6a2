import type { PostDetails } from '../../network/content/posts/details.ts';
import type { PostId } from '../../network/model/post-id.ts';
import { type AuthoredPost, importedPostId } from './authors.ts';
import type { NamedPicture } from './pictures/files.ts';
import { type FileUser, handleOf } from './users.ts';

export interface ImportedPost {
  readonly postId: PostId;
  readonly author: FileUser;
}

/** Posts by their id in the file. */
export type ImportedPosts = Map<string, ImportedPost>;

export interface LinkedPost extends ImportedPost {
  readonly text: string;
  readonly details: PostDetails | undefined;
  readonly pictures: readonly NamedPicture[] | undefined;
  readonly line: number | undefined;
  readonly editedAt: number | undefined;
  /** An earlier import is known to have written it. */
  readonly exists: boolean;
  readonly isReply: boolean;
  /** Undefined where the file does not have that post. */
  readonly answered: ImportedPost | undefined;
  readonly quoted: ImportedPost | undefined;
  readonly reposted: ImportedPost | undefined;
}

/** Finds what each post answers or repeats. Adds the posts to `imported`. */
export async function* withLinks(
  batches: AsyncIterable<readonly AuthoredPost[]>,
  imported: ImportedPosts,
): AsyncGenerator<readonly LinkedPost[]> {
  for await (const batch of batches) {
    yield batch.map((post) => {
      const { id, answers, reposts, author, fingerprint, text, time, details, pictures, line, editedAt, existingId } = post;
      const postId = existingId ?? importedPostId(handleOf(author), fingerprint, time);
      const [answered, reposted, quoted] = [answers, reposts, post.quotes].map((other) =>
        other === undefined ? undefined : imported.get(other),
      );
      // Who likes a repost likes the post.
      if (id !== undefined) imported.set(id, reposted ?? { postId, author });
      return {
        author,
        text,
        details,
        pictures: reposted ? undefined : pictures,
        line,
        editedAt,
        exists: existingId !== undefined,
        isReply: answers !== undefined,
        postId,
        answered,
        reposted,
        quoted,
      };
    });
  }
}
