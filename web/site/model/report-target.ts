import { signal } from '@preact/signals';

type About =
  | { readonly messageId: string; readonly author: string }
  | { readonly postId: string; readonly author: string }
  | { readonly handle: string };

export const reporting = signal<{ readonly about: About; readonly title: string } | null>(null);

/** Asks what is wrong, and tells the operators. */
export function report(about: About, title: string): void {
  reporting.value = { about, title };
}
