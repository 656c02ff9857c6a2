import { signal } from '@preact/signals';
import { cachedPost } from '../../model/posts.ts';

export const reported = signal<readonly (string | undefined)[]>([]);

/** Removes a reported user from the suggestions immediately, before the server does. */
export function neverSuggest(about: { readonly postId: string } | { readonly handle: string }): void {
  reported.value = [...reported.peek(), 'handle' in about ? about.handle : cachedPost(about.postId).peek()?.author.handle];
}
