// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { pageInfoFragment, type PageInfo } from '../../model/fragments.generated.ts';
import { removedPostFragment, type RemovedPost } from '../removals/operations.generated.ts';
import { type UserError, userErrorFragment } from '../../model/operations.generated.ts';

export type ChannelLogAction = 'ACCESS_CHANGED' | 'ACTIONS_REVERTED' | 'CHANNEL_MODERATED' | 'DESCRIPTION_CHANGED' | 'INVITATION_WITHDRAWN' | 'LINK_CREATED' | 'LINK_REVOKED' | 'MANAGER_DEMOTED' | 'MEMBER_ADMITTED' | 'MEMBER_BANNED' | 'MEMBER_INVITED' | 'MEMBER_PROMOTED' | 'MEMBER_REMOVED' | 'MEMBER_UNBANNED' | 'NAME_CHANGED' | 'NOTIFY_DEFAULT_CHANGED' | 'OWNER_CHANGED' | 'PICTURE_CHANGED' | 'POSTING_CHANGED' | 'POST_PINNED' | 'POST_REMOVED' | 'POST_RESTORED' | 'POST_UNPINNED' | 'REQUEST_DECLINED' | 'THREAD_LOCKED' | 'THREAD_UNLOCKED';

export type ChannelLogAuthority = 'MANAGER' | 'SERVER' | 'STAFF';

export type ChannelMeasure = 'APPOINT_MANAGER' | 'CLEAR_PROFILE' | 'DELETE' | 'REPLACE_MANAGERS' | 'RESTORE' | 'SUSPEND' | 'TRANSFER_OWNERSHIP';

export type RevertChannelActionsInput = {
  readonly commandId?: string | null;
  readonly id: string;
  readonly includeAdmissions?: boolean | null;
  readonly manager: string;
  readonly since: string;
};

export type Revert = {
  readonly id: string;
  readonly isFinished: boolean;
  readonly reverted: number;
  readonly skipped: number;
};
export const revertFragment = "fragment Revert on ChannelRevert{id isFinished reverted skipped}";

export type LogEntry = {
  readonly id: string;
  readonly action: ChannelLogAction;
  readonly createdAt: string;
  readonly authority: ChannelLogAuthority;
  readonly actorId: string | null;
  readonly measures: ReadonlyArray<ChannelMeasure>;
  readonly isReverted: boolean;
  readonly linkUsedBy: ReadonlyArray<string>;
  readonly actor: { readonly handle: string } | null;
  readonly user: { readonly id: string; readonly handle: string } | null;
  readonly post: { readonly url: string; readonly text: string; readonly contentWarning: string | null } | null;
  readonly removedPost: RemovedPost | null;
  readonly revert: Revert | null;
};
export const logEntryFragment = "fragment LogEntry on ChannelLogEntry{id action createdAt authority actorId measures isReverted linkUsedBy actor{handle}user{id handle}post{url text contentWarning}removedPost{...RemovedPost}revert{...Revert}}";

export type ChannelLogQuery = {
  readonly parent: {
    readonly page: {
      readonly edges: ReadonlyArray<{ readonly node: LogEntry }>;
      readonly pageInfo: PageInfo;
    };
  } | null;
};
export const channelLogQuery = (
  "query($id:ID!$first:Int$after:String$atLeast:Position){parent:channel(id:$id atLeast:$atLeast){page:log(first:$first after:$after){edges{node{...LogEntry}}pageInfo{...PageInfo}}}}" + logEntryFragment + pageInfoFragment + removedPostFragment + revertFragment
) as Operation<ChannelLogQuery, {
  readonly id: string;
  readonly first?: number | null;
  readonly after?: string | null;
  readonly atLeast?: string | null;
}>;

export type LatestRevertQuery = { readonly channel: { readonly latestRevert: Revert | null } | null };
export const latestRevertQuery = (
  "query($id:ID!){channel(id:$id){latestRevert{...Revert}}}" + revertFragment
) as Operation<LatestRevertQuery, { readonly id: string }>;

export type RevertPreviewQuery = {
  readonly channel: {
    readonly revertPreview: {
      readonly isComplete: boolean;
      readonly changes: ReadonlyArray<{
        readonly action: ChannelLogAction;
        readonly count: number;
        readonly users: ReadonlyArray<{ readonly handle: string }>;
      }>;
    } | null;
  } | null;
};
export const revertPreviewQuery = (
  "query($id:ID!$manager:ID!$since:DateTime!$includeAdmissions:Boolean!){channel(id:$id){revertPreview(manager:$manager since:$since includeAdmissions:$includeAdmissions){isComplete changes{action count users{handle}}}}}"
) as Operation<RevertPreviewQuery, {
  readonly id: string;
  readonly manager: string;
  readonly since: string;
  readonly includeAdmissions: boolean;
}>;

export type RevertChannelActionsMutation = {
  readonly result: { readonly position: string | null; readonly userErrors: ReadonlyArray<UserError> };
};
export const revertChannelActionsMutation = (
  "mutation($input:RevertChannelActionsInput!){result:revertChannelActions(input:$input){position userErrors{...UserError}}}" + userErrorFragment
) as Operation<RevertChannelActionsMutation, { readonly input: RevertChannelActionsInput }>;
