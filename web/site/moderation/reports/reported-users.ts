import { signal } from '@preact/signals';
import { postOf } from '../../model/posts.ts';

export const reported = signal<readonly (string | undefined)[]>([]);

/** The server knows it a moment later. */
export function neverSuggest(about: { readonly postId: string } | { readonly handle: string }): void {
  reported.value = [...reported.peek(), 'handle' in about ? about.handle : postOf(about.postId).peek()?.author.handle];
}
