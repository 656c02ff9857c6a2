// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../base/operation.ts';
import { authorFragment, mediaFragment, postContentFragment, postFragment, profileFragment, type Post, type Profile, userFragment } from '../model/fragments.generated.ts';

export type Joining = 'APPROVAL' | 'CLOSED' | 'INVITED' | 'OPEN';

export type ProfileQuery = {
  readonly user: Profile & {
    readonly viewerFollowOptions: { readonly notify: boolean; readonly hideReposts: boolean } | null;
    readonly pins: ReadonlyArray<Post>;
  } | null;
};
export const profileQuery = (
  "query($handle:String!){user(handle:$handle){...Profile viewerFollowOptions{notify hideReposts}pins:pinnedPosts{...Post}}}" + profileFragment + postFragment + userFragment + postContentFragment + authorFragment + mediaFragment
) as Operation<ProfileQuery, { readonly handle: string }>;

export type WelcomeRegistrationQuery = { readonly about: { readonly joining: Joining } };
export const welcomeRegistrationQuery = (
  "{about{joining}}"
) as Operation<WelcomeRegistrationQuery, Record<string, never>>;

export type DashboardAccessQuery = { readonly machineRoom: { readonly __typename: 'MachineRoom' } };
export const dashboardAccessQuery = (
  "{machineRoom{__typename}}"
) as Operation<DashboardAccessQuery, Record<string, never>>;
