import type { Node } from '../../node/node.ts';
import { findLocalCluster } from '../../operations/cluster/local-cluster.ts';
import type { Job } from './job.ts';
import type { JobName } from './protocol.ts';
import type { RunJob } from './server.ts';

const jobs: Readonly<Record<JobName, () => Promise<Job<unknown>>>> = {
  status: async () => (await import('./status-report.ts')).statusJob,
  import: async () => (await import('../commands/import.ts')).importJob,
  replay: async () => (await import('../commands/replay.ts')).replayJob,
  rollback: async () => (await import('../commands/replay.ts')).rollbackJob,
  backup: async () => (await import('../commands/backup.ts')).backupJob,
  registration: async () => (await import('../commands/registration.ts')).registrationJob,
  'create-invitation': async () => (await import('../commands/invitation.ts')).createJob,
  'list-invitations': async () => (await import('../commands/invitation.ts')).listJob,
  'end-invitation': async () => (await import('../commands/invitation.ts')).endJob,
  'export-user': async () => (await import('../commands/user-export.ts')).exportJob,
  unlock: async () => (await import('../commands/unlock.ts')).unlockJob,
  'list-users': async () => (await import('../commands/user.ts')).listUsersJob,
  'create-user': async () => (await import('../commands/user.ts')).createUserJob,
  password: async () => (await import('../commands/user.ts')).passwordJob,
  'reset-link': async () => (await import('../commands/user-link.ts')).linkJob,
  'exempt-user': async () => (await import('../commands/user.ts')).exemptJob,
  'suspend-user': async () => (await import('../commands/user.ts')).suspendJob,
  'restore-user': async () => (await import('../commands/user.ts')).restoreJob,
  'delete-user': async () => (await import('../commands/user.ts')).deleteUserJob,
  'delete-post': async () => (await import('../commands/post.ts')).deletePostJob,
  'list-reports': async () => (await import('../commands/report.ts')).listReportsJob,
  'close-report': async () => (await import('../commands/report.ts')).closeReportJob,
};

/** The jobs that a running node does for the command line. Each is loaded at its first use. */
export function createJobs(node: Node): RunJob {
  return async (request, context) => {
    // In `starling cluster`, links lead to the balancer: the ports of the gateways change with each start.
    const publicUrl = node.publicUrl ?? (await findLocalCluster(node.directory.path))?.url;
    return (await jobs[request.job]()).run({ ...node, publicUrl }, request.arguments, context);
  };
}
