import type { UserId } from '../../../events/ids.ts';
import { apiError, retryAfterMs } from '../../../gateway/errors.ts';
import { limits } from '../../../config/limits.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import type { AboutSite } from '../about/about.ts';
import { compose, readMailSite, type MailTemplate } from './compose.ts';
import { enqueue } from './queue.ts';
import type { Recipient } from './recipient.ts';
import { startSender, type SenderPorts } from './sender.ts';
import type { MailServer } from '../../../config/addresses/mail-server.ts';

/** If `userId` is set, deleting that account also deletes the queued email. */
type Send = (to: Recipient & { readonly userId?: UserId }, template: MailTemplate) => Promise<void>;

/** Emails are queued in the database, so requests never wait for the mail server. They are dropped if no server is configured. */
export interface Mail {
  readonly enabled: boolean;
  /** Skips users who have no confirmed address, or whose address the mail server has rejected. */
  toUsers(users: readonly UserId[], template: MailTemplate): Promise<void>;
  readonly toAddress: Send;
  /** Commits database changes and their emails atomically. */
  transaction<T>(work: (db: Queryable, send: Send) => Promise<T>): Promise<T>;
  /**
   * Runs tasks in order, outside the request, so that response times cannot reveal which email addresses are registered.
   * @throws OVERLOADED
   */
  inBackground(work: () => Promise<void>): void;
  close(): Promise<void>;
}

interface MailPorts extends SenderPorts {
  readonly about: Pick<AboutSite, 'read' | 'appearance'>;
}

const backgroundMax = 1_000;

export function startMail(
  ports: MailPorts,
  { mail: server, publicUrl = '' }: { readonly mail: MailServer | undefined; readonly publicUrl: string | undefined },
): Mail {
  const { database, logger, about } = ports;
  const sender = server && startSender(ports, server, publicUrl);
  const background = { count: 0, done: Promise.resolve() };

  const transaction: Mail['transaction'] = async (work) => {
    const site = await readMailSite(about, publicUrl);
    const result = await database.transaction({}, (db) =>
      work(db, async ({ userId = null, address, language }, template) => {
        const { message, ttlMs = limits.mailKeptMs } = compose(template, language, site);
        if (sender) await enqueue(db, { userId, address, message }, ttlMs);
      }),
    );
    sender?.wake();
    return result;
  };

  return {
    enabled: sender !== undefined,
    transaction,
    toAddress: (to, template) => transaction((_, send) => send(to, template)),

    async toUsers(users, template) {
      if (!sender) return;
      const recipients = await ports.addressBook.findRecipients(users);
      await transaction(async (_, send) => {
        for (const to of recipients) await send(to, template);
      });
    },

    inBackground(work) {
      if (background.count >= backgroundMax) throw apiError('OVERLOADED', undefined, { retryAfterMs });
      background.count++;
      background.done = background.done
        .then(work)
        .catch((error: unknown) => logger.warn({ error: String(error) }, 'could not queue an email'))
        .finally(() => background.count--);
    },

    async close() {
      await background.done;
      await sender?.stop();
    },
  };
}
