import type { Node } from '../../node/node.ts';
import { findLocalCluster } from '../cluster/local-cluster.ts';
import type { Operation } from '../runtime/operation.ts';
import type { OperationName } from './protocol.ts';
import type { RunOperation } from './server.ts';

const operations: Readonly<Record<OperationName, () => Promise<Operation<unknown>>>> = {
  status: async () => (await import('../status/node-status.ts')).statusOperation,
  import: async () => (await import('../import/operation.ts')).importOperation,
  migrate: async () => (await import('../migrate/operation.ts')).migrateOperation,
  replay: async () => (await import('../replay/operations.ts')).replayOperation,
  rollback: async () => (await import('../replay/operations.ts')).rollbackOperation,
  backup: async () => (await import('../backup/operation.ts')).backupOperation,
  'repair-media': async () => (await import('../media-repair/operation.ts')).repairMediaOperation,
  'mark-restored': async () => (await import('../backup/mark-restored.ts')).markRestoredOperation,
  erase: async () => (await import('../erase/operations.ts')).eraseOperation,
  'preview-erasure': async () => (await import('../erase/operations.ts')).previewErasureOperation,
  'schedule-erasure': async () => (await import('../erase/operations.ts')).scheduleErasureOperation,
  'members-only': async () => (await import('../admin/members-only.ts')).membersOnlyOperation,
  registration: async () => (await import('../admin/registration.ts')).registrationOperation,
  'create-invitation': async () => (await import('../admin/registration.ts')).createInvitationOperation,
  'list-invitations': async () => (await import('../admin/registration.ts')).listInvitationsOperation,
  'end-invitation': async () => (await import('../admin/registration.ts')).revokeInvitationOperation,
  'export-user': async () => (await import('../admin/export.ts')).exportOperation,
  'setup-link': async () => (await import('../admin/setup.ts')).setupLinkOperation,
  'offer-setup': async () => (await import('../admin/setup.ts')).offerSetupOperation,
  'list-operators': async () => (await import('../admin/operators.ts')).listOperatorsOperation,
  'set-operator': async () => (await import('../admin/operators.ts')).setOperatorOperation,
  unlock: async () => (await import('../admin/login.ts')).unlockOperation,
  'domain-policy': async () => (await import('../admin/domain-rules.ts')).domainPolicyOperation,
  'set-domain-rule': async () => (await import('../admin/domain-rules.ts')).setDomainRuleOperation,
  'remove-domain-rule': async () => (await import('../admin/domain-rules.ts')).removeDomainRuleOperation,
  allowlist: async () => (await import('../admin/domain-rules.ts')).allowListOperation,
  'import-domain-rules': async () => (await import('../admin/domain-rules.ts')).importDomainRulesOperation,
  'check-federation': async () => (await import('../federation/operations.ts')).checkFederationOperation,
  'list-peers': async () => (await import('../federation/operations.ts')).listPeersOperation,
  'list-budgets': async () => (await import('../federation/operations.ts')).listBudgetsOperation,
  'purge-domain': async () => (await import('../federation/operations.ts')).purgeDomainOperation,
  'list-purges': async () => (await import('../federation/operations.ts')).listPurgesOperation,
  'retry-deliveries': async () => (await import('../federation/operations.ts')).retryDeliveriesOperation,
  'replace-server-key': async () => (await import('../federation/operations.ts')).replaceServerKeyOperation,
  'seek-webhook': async () => (await import('../admin/webhook.ts')).seekWebhookOperation,
  'allow-outbound': async () => (await import('../admin/outbound.ts')).allowOutboundOperation,
  'remove-extension': async () => (await import('../admin/extension.ts')).removeExtensionOperation,
  'list-users': async () => (await import('../admin/users.ts')).listUsersOperation,
  'create-user': async () => (await import('../admin/users.ts')).createUserOperation,
  password: async () => (await import('../admin/users.ts')).passwordOperation,
  'reset-link': async () => (await import('../admin/login.ts')).resetLinkOperation,
  'rename-user': async () => (await import('../admin/handles.ts')).renameOperation,
  'forget-handle': async () => (await import('../admin/handles.ts')).forgetHandleOperation,
  'exempt-user': async () => (await import('../admin/users.ts')).exemptOperation,
  'suspend-user': async () => (await import('../admin/users.ts')).suspendOperation,
  'restore-user': async () => (await import('../admin/users.ts')).restoreOperation,
  'delete-user': async () => (await import('../admin/users.ts')).deleteUserOperation,
  'delete-post': async () => (await import('../admin/moderation.ts')).deletePostOperation,
  'list-reports': async () => (await import('../admin/moderation.ts')).listReportsOperation,
  'close-report': async () => (await import('../admin/moderation.ts')).closeReportOperation,
};

const readsInBackground: readonly OperationName[] = ['replay', 'backup'];

/** Creates the handler for operations requested by the command line. Each operation's module is loaded on first use. */
export function createOperations(node: Node): RunOperation {
  return async (request, context) => {
    // In `starling cluster`, links lead to the balancer: the ports of the gateways change with each start.
    const publicUrl = node.publicUrl ?? (await findLocalCluster(node.directory.path))?.url;
    return (await operations[request.job]()).run({ ...node, publicUrl }, request.arguments, context).catch((error: unknown) => {
      // A background process has its own connections, whose errors the node does not see.
      if (readsInBackground.includes(request.job)) node.damage.observe(error);
      throw error;
    });
  };
}
