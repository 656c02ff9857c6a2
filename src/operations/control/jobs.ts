import type { Node } from '../../node/node.ts';
import { findLocalCluster } from '../cluster/local-cluster.ts';
import type { Job } from '../jobs/job.ts';
import type { JobName } from './protocol.ts';
import type { RunJob } from './server.ts';

const jobs: Readonly<Record<JobName, () => Promise<Job<unknown>>>> = {
  status: async () => (await import('../status/node-status.ts')).statusJob,
  import: async () => (await import('../import/job.ts')).importJob,
  migrate: async () => (await import('../migrate/job.ts')).migrateJob,
  replay: async () => (await import('../replay/jobs.ts')).replayJob,
  rollback: async () => (await import('../replay/jobs.ts')).rollbackJob,
  backup: async () => (await import('../backup/job.ts')).backupJob,
  'mark-restored': async () => (await import('../backup/mark-restored.ts')).markRestoredJob,
  erase: async () => (await import('../erase/jobs.ts')).eraseJob,
  'preview-erasure': async () => (await import('../erase/jobs.ts')).previewErasureJob,
  'schedule-erasure': async () => (await import('../erase/jobs.ts')).scheduleErasureJob,
  'members-only': async () => (await import('../admin/members-only.ts')).membersOnlyJob,
  registration: async () => (await import('../admin/registration.ts')).registrationJob,
  'create-invitation': async () => (await import('../admin/registration.ts')).createInvitationJob,
  'list-invitations': async () => (await import('../admin/registration.ts')).listInvitationsJob,
  'end-invitation': async () => (await import('../admin/registration.ts')).revokeInvitationJob,
  'export-user': async () => (await import('../admin/export.ts')).exportJob,
  'setup-link': async () => (await import('../admin/setup.ts')).setupLinkJob,
  'offer-setup': async () => (await import('../admin/setup.ts')).offerSetupJob,
  'list-operators': async () => (await import('../admin/operators.ts')).listOperatorsJob,
  'set-operator': async () => (await import('../admin/operators.ts')).setOperatorJob,
  unlock: async () => (await import('../admin/login.ts')).unlockJob,
  'domain-policy': async () => (await import('../admin/domain-rules.ts')).domainPolicyJob,
  'set-domain-rule': async () => (await import('../admin/domain-rules.ts')).setDomainRuleJob,
  'remove-domain-rule': async () => (await import('../admin/domain-rules.ts')).removeDomainRuleJob,
  allowlist: async () => (await import('../admin/domain-rules.ts')).allowListJob,
  'import-domain-rules': async () => (await import('../admin/domain-rules.ts')).importDomainRulesJob,
  'check-federation': async () => (await import('../federation/jobs.ts')).checkFederationJob,
  'list-peers': async () => (await import('../federation/jobs.ts')).listPeersJob,
  'list-budgets': async () => (await import('../federation/jobs.ts')).listBudgetsJob,
  'purge-domain': async () => (await import('../federation/jobs.ts')).purgeDomainJob,
  'list-purges': async () => (await import('../federation/jobs.ts')).listPurgesJob,
  'retry-deliveries': async () => (await import('../federation/jobs.ts')).retryDeliveriesJob,
  'replace-server-key': async () => (await import('../federation/jobs.ts')).replaceServerKeyJob,
  'seek-webhook': async () => (await import('../admin/webhook.ts')).seekWebhookJob,
  'allow-outbound': async () => (await import('../admin/outbound.ts')).allowOutboundJob,
  'remove-extension': async () => (await import('../admin/extension.ts')).removeExtensionJob,
  'list-users': async () => (await import('../admin/users.ts')).listUsersJob,
  'create-user': async () => (await import('../admin/users.ts')).createUserJob,
  password: async () => (await import('../admin/users.ts')).passwordJob,
  'reset-link': async () => (await import('../admin/login.ts')).resetLinkJob,
  'exempt-user': async () => (await import('../admin/users.ts')).exemptJob,
  'suspend-user': async () => (await import('../admin/users.ts')).suspendJob,
  'restore-user': async () => (await import('../admin/users.ts')).restoreJob,
  'delete-user': async () => (await import('../admin/users.ts')).deleteUserJob,
  'delete-post': async () => (await import('../admin/moderation.ts')).deletePostJob,
  'list-reports': async () => (await import('../admin/moderation.ts')).listReportsJob,
  'close-report': async () => (await import('../admin/moderation.ts')).closeReportJob,
};

/** Creates the handler for jobs requested by the command line. Each job's module is loaded on first use. */
export function createJobs(node: Node): RunJob {
  return async (request, context) => {
    // In `starling cluster`, links lead to the balancer: the ports of the gateways change with each start.
    const publicUrl = node.publicUrl ?? (await findLocalCluster(node.directory.path))?.url;
    return (await jobs[request.job]()).run({ ...node, publicUrl }, request.arguments, context);
  };
}
