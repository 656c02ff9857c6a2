// Generated from resolve.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../base/operation.ts';
import { authorFragment, listedUserFragment, mediaFragment, postContentFragment, postFragment, type ListedUser, type Post, userFragment } from './fragments.generated.ts';

export type ResolveQuery = { readonly resolve: { readonly user: ListedUser | null; readonly post: Post | null } };
export const resolveQuery = (
  "query($text:String!){resolve(text:$text){user{...ListedUser}post{...Post}}}" + listedUserFragment + postFragment + userFragment + postContentFragment + authorFragment + mediaFragment
) as Operation<ResolveQuery, { readonly text: string }>;
