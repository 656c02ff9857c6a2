// Generated from mentions.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../base/operation.ts';

export type Mentions = {
  readonly text: string;
  readonly mentionRanges: ReadonlyArray<{
    readonly start: number;
    readonly end: number;
    readonly user: { readonly handle: string };
  }>;
};
export const mentionsFragment = "fragment Mentions on Post{text mentionRanges{start end user{handle}}}";

export type PostMentionsQuery = { readonly posts: ReadonlyArray<Mentions | null> };
export const postMentionsQuery = (
  "query($ids:[ID!]!){posts(ids:$ids){...Mentions}}" + mentionsFragment
) as Operation<PostMentionsQuery, { readonly ids: ReadonlyArray<string> }>;
