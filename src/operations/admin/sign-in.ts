import { unlockLogins } from '../../network/moderation/administration/service/accounts.ts';
import { giveResetLink } from '../../network/moderation/administration/service/reset-links.ts';
import { asOperator, jobFailureOf } from './as-operator.ts';
import { aHandle, aText, job, optional } from '../jobs/job.ts';
import { JobFailed } from '../jobs/job-failed.ts';

export const linkJob = job(
  'reset-link',
  { handle: aHandle, publicUrl: optional(aText) },
  async (node, { handle, publicUrl = node.publicUrl ?? node.url }, context) => {
    if (publicUrl === undefined)
      throw new JobFailed('URL_UNKNOWN', 'no gateway runs here: say with --public-url where people reach the site');
    const result = await giveResetLink(asOperator(node, context), { handle, publicUrl });
    if (result.ok) return { handle, id: result.userId, url: result.url, expiresAt: new Date(result.expiresAt).toISOString() };
    if (result.error.code === 'user-not-found' || result.error.code === 'account-deleted')
      throw new JobFailed('USER_NOT_FOUND', `there is no user "${handle}": "starling user list" shows who is there`);
    throw jobFailureOf(result, { 'account-suspended': `${handle} is suspended: run "starling user restore ${handle}" first` });
  },
);

/** `anybody`: false where certainly nobody was locked out. */
export const unlockJob = job('unlock', {}, async (node, _, context) => ({ anybody: await unlockLogins(asOperator(node, context)) }));
