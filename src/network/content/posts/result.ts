import type { PostId } from '../../model/values/post-id.ts';
import type { Result } from '../../model/result.ts';

/** The result of a use case that creates a post or acts on one. */
export type PostResult = Result<{ readonly postId: PostId }>;
