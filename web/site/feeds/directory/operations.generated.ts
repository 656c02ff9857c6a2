// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { authorFragment, listedUserFragment, pageInfoFragment, type ListedUser, type PageInfo, type User, userFragment } from '../../model/fragments.generated.ts';

export type DirectoryOrder = 'ACTIVE' | 'NEW';

export type Role = 'MODERATOR' | 'OPERATOR';

export type DirectoryQuery = {
  readonly page: {
    readonly edges: ReadonlyArray<{ readonly node: ListedUser & { readonly staffRole: Role | null } }>;
    readonly pageInfo: PageInfo;
  };
};
export const directoryQuery = (
  "query($order:DirectoryOrder!$first:Int$after:String){page:directory(order:$order first:$first after:$after){edges{node{...ListedUser staffRole}}pageInfo{...PageInfo}}}" + listedUserFragment + pageInfoFragment + userFragment + authorFragment
) as Operation<DirectoryQuery, {
  readonly order: DirectoryOrder;
  readonly first?: number | null;
  readonly after?: string | null;
}>;

export type StaffQuery = { readonly staff: ReadonlyArray<User & { readonly staffRole: Role | null }> };
export const staffQuery = (
  "{staff{...User staffRole}}" + userFragment + authorFragment
) as Operation<StaffQuery, Record<string, never>>;
