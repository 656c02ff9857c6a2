// Generated from resolve.graphql by `npm run generate`. Do not edit.
import type { ListedUser } from './fragments.generated.ts';
import type { Operation } from '../../base/operation.ts';
import type { Post } from './fragments.generated.ts';
import { listedUserFragment } from './fragments.generated.ts';
import { mediaFragment } from './fragments.generated.ts';
import { postContentFragment } from './fragments.generated.ts';
import { postFragment } from './fragments.generated.ts';
import { remoteOriginFragment } from './fragments.generated.ts';
import { userFragment } from './fragments.generated.ts';

export type ResolveQuery = { readonly resolve: { readonly user: ListedUser | null; readonly post: Post | null } };
export const resolveQuery = (
  "query($text:String!){resolve(text:$text){user{...ListedUser}post{...Post}}}" + listedUserFragment + postFragment + userFragment + postContentFragment + remoteOriginFragment + mediaFragment
) as Operation<ResolveQuery, { readonly text: string }>;
