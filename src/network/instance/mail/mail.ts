import type { UserId } from '../../../events/ids.ts';
import { apiError, retryAfterMs } from '../../../gateway/errors.ts';
import { limits } from '../../../config/limits.ts';
import type { Session } from '../../../projections/postgres/database.ts';
import { compose } from './compose.ts';
import type { MailTemplate } from './compose.ts';
import { enqueue } from './queue.ts';
import type { Recipient } from './recipient.ts';
import { startSender } from './sender.ts';
import type { SenderPorts } from './sender.ts';
import type { MailServer } from '../../../config/addresses/mail-server.ts';

/** With `userId`, a mail that still waits leaves with that account. */
type Send = (to: Recipient & { readonly userId?: UserId }, write: MailTemplate) => Promise<void>;

/** A mail is a row first: nobody waits for the mail server. Without a server, mails are dropped. */
export interface Mail {
  readonly on: boolean;
  /** To those of them who have a confirmed address that takes mail. */
  toUsers(users: readonly UserId[], write: MailTemplate): Promise<void>;
  readonly toAddress: Send;
  /** For changes that must not happen without their mail. */
  transaction<T>(work: (session: Session, send: Send) => Promise<T>): Promise<T>;
  /** For work whose time would tell the asker who has an address here. It is done in order. @throws OVERLOADED */
  inBackground(work: () => Promise<void>): void;
  close(): Promise<void>;
}

interface MailPorts extends SenderPorts {
  readonly about: { read(): Promise<{ readonly name: string }> };
  findAddresses(session: Session, users: readonly UserId[]): Promise<readonly (Recipient & { userId: UserId; refused: boolean })[]>;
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
    const site = { name: (await about.read()).name, url: publicUrl };
    const result = await database.transaction({}, (session) =>
      work(session, async ({ userId = null, address, language }, write) => {
        const { message, goodForMs = limits.mailKeptMs } = compose(write, language, site);
        if (sender) await enqueue(session, { userId, address, message }, goodForMs);
      }),
    );
    sender?.wake();
    return result;
  };

  return {
    on: sender !== undefined,
    transaction,
    toAddress: (to, write) => transaction((_, send) => send(to, write)),

    async toUsers(users, write) {
      if (!sender) return;
      await transaction(async (session, send) => {
        for (const to of await ports.findAddresses(session, users)) if (!to.refused) await send(to, write);
      });
    },

    inBackground(work) {
      if (background.count >= backgroundMax) throw apiError('OVERLOADED', undefined, { retryAfterMs });
      background.count++;
      background.done = background.done
        .then(work)
        .catch((error: unknown) => logger.warn({ error: String(error) }, 'a mail could not be queued'))
        .finally(() => background.count--);
    },

    async close() {
      await background.done;
      await sender?.stop();
    },
  };
}
