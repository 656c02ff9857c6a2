// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { entryFragment, type Entry } from '../record/operations.generated.ts';
import { evidenceFragment } from '../evidence/fragments.generated.ts';
import { removalFragment } from '../../content/removals/operations.generated.ts';
import { type UserError, userErrorFragment } from '../../model/operations.generated.ts';

export type AppealInput = {
  readonly channelId?: string | null;
  readonly commandId?: string | null;
  readonly decisionId: string;
  readonly pass?: string | null;
  readonly words: string;
};

export type ChannelMeasure = 'APPOINT_MANAGER' | 'CLEAR_PROFILE' | 'DELETE' | 'REPLACE_MANAGERS' | 'RESTORE' | 'SUSPEND' | 'TRANSFER_OWNERSHIP';

export type DeleteSuspendedAccountInput = { readonly commandId?: string | null; readonly pass: string };

export type Measure = 'CLEAR_PROFILE' | 'DELETE' | 'LIMIT' | 'MESSAGE' | 'REMOVE_AVATAR' | 'REMOVE_HEADER' | 'RESTORE' | 'SUSPEND' | 'UNLIMIT' | 'WARN';

export type RecordKind = 'ACCOUNT_DELETED' | 'ANNOUNCEMENT_EDITED' | 'ANNOUNCEMENT_PUBLISHED' | 'ANNOUNCEMENT_REMOVED' | 'APPEAL' | 'APPEAL_DECLINED' | 'APPEAL_GRANTED' | 'APPLICATIONS_REFUSED' | 'APPLICATION_APPROVED' | 'DECISION' | 'ENDED' | 'HANDLE_CHANGED' | 'INVITATION_CREATED' | 'INVITATION_REVOKED' | 'NOTE' | 'PASSWORD_SET' | 'POST_RESTORED' | 'REPORT_CLOSED' | 'RESET_LINK' | 'ROLE_GIVEN' | 'ROLE_TAKEN' | 'THREAD_LOCKED' | 'THREAD_UNLOCKED' | 'TREND_REMOVED' | 'TREND_RESTORED';

export type ReportOutcome = 'ACTED' | 'CLOSED' | 'DISMISSED' | 'OPEN' | 'REVERSED';

export type AccountStatusQuery = {
  readonly standing: {
    readonly id: string;
    readonly limited: boolean;
    readonly suspended: boolean;
    readonly history: ReadonlyArray<Entry>;
    readonly reports: ReadonlyArray<{
      readonly id: string;
      readonly at: string;
      readonly handle: string;
      readonly reason: string;
      readonly outcome: ReportOutcome;
      readonly channel: { readonly name: string } | null;
    }>;
  };
};
export const accountStatusQuery = (
  "query($pass:String){standing(pass:$pass){id limited suspended history{...Entry}reports{id at handle reason outcome channel{name}}}}" + entryFragment + evidenceFragment + removalFragment
) as Operation<AccountStatusQuery, { readonly pass?: string | null }>;

export type UnreadNoticesQuery = {
  readonly standing: {
    readonly unread: ReadonlyArray<{
      readonly id: string;
      readonly at: string;
      readonly kind: RecordKind;
      readonly measures: ReadonlyArray<Measure>;
      readonly rule: string;
      readonly words: string;
      readonly post: { readonly isMessage: boolean } | null;
      readonly channel: { readonly name: string; readonly measures: ReadonlyArray<ChannelMeasure> } | null;
    }>;
  };
};
export const unreadNoticesQuery = (
  "{standing{unread{id at kind measures rule words post{isMessage}channel{name measures}}}}"
) as Operation<UnreadNoticesQuery, Record<string, never>>;

export type MarkNoticesReadMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const markNoticesReadMutation = (
  "mutation{result:markStandingRead{userErrors{...UserError}}}" + userErrorFragment
) as Operation<MarkNoticesReadMutation, Record<string, never>>;

export type AppealMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const appealMutation = (
  "mutation($input:AppealInput!){result:appeal(input:$input){userErrors{...UserError}}}" + userErrorFragment
) as Operation<AppealMutation, { readonly input: AppealInput }>;

export type DeleteSuspendedAccountMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const deleteSuspendedAccountMutation = (
  "mutation($input:DeleteSuspendedAccountInput!){result:deleteSuspendedAccount(input:$input){userErrors{...UserError}}}" + userErrorFragment
) as Operation<DeleteSuspendedAccountMutation, { readonly input: DeleteSuspendedAccountInput }>;
