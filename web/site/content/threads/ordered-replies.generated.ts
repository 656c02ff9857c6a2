// Generated from ordered-replies.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { authorFragment, mediaFragment, postContentFragment, postFragment } from '../../model/fragments.generated.ts';
import { threadLineFragment, type ThreadLine } from './operations.generated.ts';

export type ReplyOrder = 'BEST' | 'NEWEST' | 'OLDEST';

export type OrderedRepliesQuery = {
  readonly postByUrl: {
    readonly replies: {
      readonly edges: ReadonlyArray<{
        readonly node: { readonly line: ThreadLine; readonly linesBelow: ReadonlyArray<ThreadLine> };
      }>;
      readonly pageInfo: { readonly hasNextPage: boolean; readonly endCursor: string | null };
    };
  } | null;
};
export const orderedRepliesQuery = (
  "query($url:String!$order:ReplyOrder!$first:Int!$after:String$firstBelow:Int!){postByUrl(url:$url){replies(order:$order first:$first after:$after){edges{node{line{...ThreadLine}linesBelow(first:$firstBelow){...ThreadLine}}}pageInfo{hasNextPage endCursor}}}}" + threadLineFragment + postFragment + postContentFragment + authorFragment + mediaFragment
) as Operation<OrderedRepliesQuery, {
  readonly url: string;
  readonly order: ReplyOrder;
  readonly first: number;
  readonly after?: string | null;
  readonly firstBelow: number;
}>;

export type ThreadOutlineQuery = {
  readonly postByUrl: {
    readonly linesBelow: ReadonlyArray<{
      readonly id: string;
      readonly parentId: string | null;
      readonly deleted: boolean;
      readonly hidden: boolean;
      readonly viewerMayHide: boolean;
      readonly viewerMayUnhide: boolean;
      readonly removedPost: { readonly id: string } | null;
      readonly post: { readonly id: string } | null;
    }>;
  } | null;
};
export const threadOutlineQuery = (
  "query($url:String!$first:Int!$after:ID){postByUrl(url:$url){linesBelow(first:$first after:$after){id parentId deleted hidden viewerMayHide viewerMayUnhide removedPost{id}post{id}}}}"
) as Operation<ThreadOutlineQuery, { readonly url: string; readonly first: number; readonly after?: string | null }>;
