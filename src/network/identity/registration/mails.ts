import type { UserId } from '../../../events/ids.ts';
import { clientSubnet } from '../../../gateway/attempts/client-network.ts';
import { enforceAttemptLimit } from '../accounts/check-password.ts';
import { storeUnconfirmed, sendConfirmationLink } from '../email/confirm.ts';
import type { NetworkServices } from '../../model/context.ts';
import { consumeMailQuota } from '../../instance/mail/rate-limits.ts';
import { findStaff } from '../roles/roles.ts';
import { listApplications, type Applicant } from './applications.ts';

/**
 * Sends a new user's confirmation email. It counts against the rate limit of `clientAddress`, which is null if a moderator triggered it.
 */
export async function requestEmailConfirmation(
  services: NetworkServices,
  id: UserId,
  { handle, mailbox }: Pick<Applicant, 'handle' | 'mailbox'>,
  clientAddress: string | null,
): Promise<void> {
  if (mailbox === null) return;
  await bestEffort(services, async () => {
    try {
      if (clientAddress !== null) enforceAttemptLimit(await consumeMailQuota(services, 'requests of client', clientSubnet(clientAddress)));
      await sendConfirmationLink(services, { id, handle }, mailbox);
    } catch (error) {
      await storeUnconfirmed(services, id, mailbox);
      throw error;
    }
  });
}

export async function notifyOfApproval(services: NetworkServices, id: UserId, applicant: Applicant): Promise<void> {
  const { handle, mailbox } = applicant;
  if (mailbox === null) return;
  await bestEffort(services, () =>
    services.mail.toAddress(mailbox, (t, site) => ({
      subject: t('mail.approved.subject', { site }),
      text: [t('mail.approved.body', { handle })],
      path: 'login',
    })),
  );
  await requestEmailConfirmation(services, id, applicant, null);
}

/** Notifies only for the first pending application, so that a flood of applications does not flood the staff's inboxes. */
export function notifyStaffOfApplication(services: NetworkServices, { handle }: Applicant): Promise<void> {
  return bestEffort(services, async () => {
    const [oldest] = await listApplications(services, 1);
    if (oldest?.handle !== handle) return;
    const staff = await findStaff(services);
    await services.mail.toUsers(staff, (t, site) => ({
      subject: t('mail.joinRequest.subject', { site }),
      text: [t('mail.joinRequest.body')],
      path: 'settings/joining',
    }));
    const { name: site } = await services.about.read();
    // The applicant does not wait for push services.
    void bestEffort(services, () =>
      services.pushNotifier.push(staff, (t) => ({
        title: t('mail.joinRequest.subject', { site }),
        body: `@${handle}`,
        path: 'settings/joining',
        tag: 'joining',
      })),
    );
  });
}

/** A failed notification must not fail an action that has already happened. */
async function bestEffort({ logger }: NetworkServices, send: () => Promise<unknown>): Promise<void> {
  await send().catch((error: Error) => logger.warn({ error: error.message }, 'could not send a registration notification'));
}
