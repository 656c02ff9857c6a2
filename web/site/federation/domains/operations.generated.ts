// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { type UserError, userErrorFragment } from '../../model/operations.generated.ts';

export type ChangeDomainRulesInput = {
  readonly allowList?: boolean | null;
  readonly dryRun?: boolean | null;
  readonly keepExisting?: boolean | null;
  readonly remove?: ReadonlyArray<string> | null;
  readonly set?: ReadonlyArray<DomainRuleInput> | null;
};

export type DomainRuleInput = {
  readonly comment?: string;
  readonly domain: string;
  readonly rejectMedia?: boolean;
  readonly rejectReports?: boolean;
  readonly severity: DomainSeverity;
};

export type DomainSeverity = 'ALLOW' | 'LIMIT' | 'NONE' | 'SUSPEND';

export type PurgeDomainInput = { readonly domain: string; readonly dryRun?: boolean | null };

export type ServerBudgetKind = 'CONTENT' | 'MEDIA' | 'REPORTS';

export type DomainRule = {
  readonly domain: string;
  readonly severity: DomainSeverity;
  readonly rejectMedia: boolean;
  readonly rejectReports: boolean;
  readonly comment: string;
};
export const domainRuleFragment = "fragment DomainRule on DomainRule{domain severity rejectMedia rejectReports comment}";

export type Peer = {
  readonly host: string;
  readonly accounts: number;
  readonly backlog: number;
  readonly failing: boolean;
  readonly suspended: boolean;
  readonly lastError: string | null;
  readonly lastErrorAt: string | null;
  readonly deliveredAt: string | null;
  readonly nextAttemptAt: string | null;
};
export const peerFragment = "fragment Peer on Peer{host accounts backlog failing suspended lastError lastErrorAt deliveredAt nextAttemptAt}";

export type ServerBudget = {
  readonly domain: string;
  readonly kind: ServerBudgetKind;
  readonly usedUp: boolean;
  readonly resetsAt: string;
};
export const serverBudgetFragment = "fragment ServerBudget on ServerBudget{domain kind usedUp resetsAt}";

export type DomainPurge = {
  readonly domain: string;
  readonly accounts: number;
  readonly purgedAccounts: number;
  readonly finishedAt: string | null;
};
export const domainPurgeFragment = "fragment DomainPurge on DomainPurge{domain accounts purgedAccounts finishedAt}";

export type FederationOverviewQuery = {
  readonly about: { readonly federates: boolean };
  readonly peers: ReadonlyArray<Peer>;
  readonly serverBudgets: ReadonlyArray<ServerBudget>;
  readonly domainPurges: ReadonlyArray<DomainPurge>;
  readonly domainPolicy: { readonly allowList: boolean; readonly rules: ReadonlyArray<DomainRule> };
};
export const federationOverviewQuery = (
  "query($search:String!){about{federates}peers(search:$search){...Peer}serverBudgets{...ServerBudget}domainPurges{...DomainPurge}domainPolicy{allowList rules(search:$search){...DomainRule}}}" + peerFragment + serverBudgetFragment + domainPurgeFragment + domainRuleFragment
) as Operation<FederationOverviewQuery, { readonly search: string }>;

export type FindDomainRulesQuery = { readonly domainPolicy: { readonly rules: ReadonlyArray<DomainRule> } };
export const findDomainRulesQuery = (
  "query($search:String!){domainPolicy{rules(search:$search){...DomainRule}}}" + domainRuleFragment
) as Operation<FindDomainRulesQuery, { readonly search: string }>;

export type ExportDomainRulesQuery = { readonly domainPolicy: { readonly csv: string } };
export const exportDomainRulesQuery = (
  "query($allowed:Boolean!){domainPolicy{csv(allowed:$allowed)}}"
) as Operation<ExportDomainRulesQuery, { readonly allowed: boolean }>;

export type ChangeDomainRulesMutation = {
  readonly result: {
    readonly changes: number | null;
    readonly impact: {
      readonly accounts: number;
      readonly incomingFollows: number;
      readonly outgoingFollows: number;
    } | null;
    readonly userErrors: ReadonlyArray<UserError>;
  };
};
export const changeDomainRulesMutation = (
  "mutation($input:ChangeDomainRulesInput!){result:changeDomainRules(input:$input){changes impact{accounts incomingFollows outgoingFollows}userErrors{...UserError}}}" + userErrorFragment
) as Operation<ChangeDomainRulesMutation, { readonly input: ChangeDomainRulesInput }>;

export type RetryDeliveriesMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const retryDeliveriesMutation = (
  "mutation($host:String!){result:retryDeliveries(host:$host){userErrors{...UserError}}}" + userErrorFragment
) as Operation<RetryDeliveriesMutation, { readonly host: string }>;

export type PurgeDomainMutation = {
  readonly result: {
    readonly suspended: boolean | null;
    readonly impact: {
      readonly accounts: number;
      readonly posts: number;
      readonly messages: number;
      readonly reactions: number;
      readonly follows: number;
      readonly reports: number;
    } | null;
    readonly userErrors: ReadonlyArray<UserError>;
  };
};
export const purgeDomainMutation = (
  "mutation($input:PurgeDomainInput!){result:purgeDomain(input:$input){suspended impact{accounts posts messages reactions follows reports}userErrors{...UserError}}}" + userErrorFragment
) as Operation<PurgeDomainMutation, { readonly input: PurgeDomainInput }>;
