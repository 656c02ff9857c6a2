// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';

export type ThreadBackfillQuery = {
  readonly parent: { readonly backfill: { readonly id: string; readonly running: boolean } | null } | null;
};
export const threadBackfillQuery = (
  "query($id:ID!){parent:post(id:$id){backfill{id running}}}"
) as Operation<ThreadBackfillQuery, { readonly id: string }>;

export type ProfileBackfillQuery = {
  readonly parent: { readonly backfill: { readonly id: string; readonly running: boolean } | null } | null;
};
export const profileBackfillQuery = (
  "query($handle:String!$older:Boolean!){parent:user(handle:$handle){backfill(older:$older){id running}}}"
) as Operation<ProfileBackfillQuery, { readonly handle: string; readonly older: boolean }>;

export type BackfillStateQuery = { readonly backfill: { readonly running: boolean } | null };
export const backfillStateQuery = (
  "query($id:ID!){backfill(id:$id){running}}"
) as Operation<BackfillStateQuery, { readonly id: string }>;

export type HomeBackfillQuery = { readonly homeBackfill: { readonly id: string; readonly running: boolean } | null };
export const homeBackfillQuery = (
  "{homeBackfill{id running}}"
) as Operation<HomeBackfillQuery, Record<string, never>>;

export type LatestPostIdsQuery = {
  readonly user: {
    readonly posts: { readonly edges: ReadonlyArray<{ readonly node: { readonly id: string } }> };
  } | null;
};
export const latestPostIdsQuery = (
  "query($handle:String!$replies:Boolean!){user(handle:$handle){posts(first:40 replies:$replies){edges{node{id}}}}}"
) as Operation<LatestPostIdsQuery, { readonly handle: string; readonly replies: boolean }>;
