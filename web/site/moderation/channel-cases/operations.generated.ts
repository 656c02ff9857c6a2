// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { appealFragment, type Appeal } from '../decisions/operations.generated.ts';
import { entryFragment, type Entry } from '../record/operations.generated.ts';
import { evidenceFragment, moderatedUserFragment, reportedProfileFragment, type ModeratedUser, type ReportedProfile } from '../evidence/fragments.generated.ts';
import { removalFragment } from '../../content/removals/operations.generated.ts';
import { type UserError, userErrorFragment } from '../../model/operations.generated.ts';

export type ChannelAccess = 'APPROVAL' | 'INVITATION' | 'OPEN';

export type ChannelMeasure = 'APPOINT_MANAGER' | 'CLEAR_PROFILE' | 'DELETE' | 'REPLACE_MANAGERS' | 'RESTORE' | 'SUSPEND' | 'TRANSFER_OWNERSHIP';

export type ChannelStatus = 'ACTIVE' | 'DELETED' | 'SUSPENDED';

export type DecideChannelInput = {
  readonly commandId?: string | null;
  readonly id: string;
  readonly manager?: string | null;
  readonly measures: ReadonlyArray<ChannelMeasure>;
  readonly rule?: string | null;
  readonly words?: string | null;
};

export type QueuedChannel = {
  readonly id: string;
  readonly name: string;
  readonly access: ChannelAccess;
  readonly status: ChannelStatus;
  readonly picture: { readonly url: string } | null;
  readonly reports: ReadonlyArray<{
    readonly id: string;
    readonly at: string;
    readonly by: string | null;
    readonly reason: string;
    readonly invitedBy: string | null;
  }>;
  readonly profiles: ReadonlyArray<ReportedProfile>;
};
export const queuedChannelFragment = "fragment QueuedChannel on ChannelCase{id name access status picture{url}reports{id at by reason invitedBy}profiles{...ReportedProfile}}";

export type ChannelCase = QueuedChannel & {
  readonly description: string;
  readonly viewerIsManager: boolean;
  readonly owner: { readonly handle: string } | null;
  readonly managers: ReadonlyArray<ModeratedUser>;
  readonly formerManagers: ReadonlyArray<ModeratedUser>;
  readonly candidates: ReadonlyArray<{ readonly handle: string; readonly name: string }>;
  readonly appeals: ReadonlyArray<Appeal>;
  readonly history: ReadonlyArray<Entry>;
};
export const channelCaseFragment = "fragment ChannelCase on ChannelCase{...QueuedChannel description viewerIsManager owner{handle}managers{...ModeratedUser}formerManagers{...ModeratedUser}candidates{handle name}appeals{...Appeal}history{...Entry}}";

export type ChannelCaseQuery = {
  readonly about: { readonly rules: ReadonlyArray<string> };
  readonly moderation: { readonly channelCase: ChannelCase | null };
};
export const channelCaseQuery = (
  "query($id:ID!){about{rules}moderation{channelCase(id:$id){...ChannelCase}}}" + channelCaseFragment + queuedChannelFragment + moderatedUserFragment + appealFragment + entryFragment + reportedProfileFragment + evidenceFragment + removalFragment
) as Operation<ChannelCaseQuery, { readonly id: string }>;

export type DecideChannelMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const decideChannelMutation = (
  "mutation($input:DecideChannelInput!){result:decideChannel(input:$input){userErrors{...UserError}}}" + userErrorFragment
) as Operation<DecideChannelMutation, { readonly input: DecideChannelInput }>;
