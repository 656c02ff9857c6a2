import type { Person, Post } from './fragments.generated.ts';

// Names for parts of the generated types.

export type PersonName = Pick<Person, 'handle' | 'name'>;
export type Poll = NonNullable<Post['poll']>;
export type Quote = NonNullable<Post['quote']>;
export type QuotedPost = NonNullable<Quote['post']>;
