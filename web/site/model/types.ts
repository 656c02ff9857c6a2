import type { User, Post } from './fragments.generated.ts';

// Names for parts of the generated types.

export type UserName = Pick<User, 'handle' | 'name'>;
export type PostChannel = NonNullable<Post['channel']>;
export type Poll = NonNullable<Post['poll']>;
export type Quote = NonNullable<Post['quote']>;
export type QuotedPost = NonNullable<Quote['post']>;
