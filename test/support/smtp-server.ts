import type { AddressInfo } from 'node:net';
import { simpleParser, type ParsedMail } from 'mailparser';
import { SMTPServer, type SMTPServerOptions } from 'smtp-server';
import { gql } from './graphql-client.ts';
import { eventually } from './wait-for.ts';

export interface ReceivedMail {
  /** The envelope recipients. */
  readonly to: readonly string[];
  readonly subject: string;
  readonly text: string;
  readonly links: readonly string[];
  /** The URL fragment of the first link. */
  readonly token: string;
  readonly secure: boolean;
  readonly parsed: ParsedMail;
}

/** Either an error reply to RCPT TO, such as "550 no such user", or a promise that delays the reply to DATA. */
type Fault = string | Promise<unknown>;

export type SmtpServer = Awaited<ReturnType<typeof startSmtpServer>>;

/** A real SMTP server on the loopback. */
export async function startSmtpServer(options: SMTPServerOptions = { disabledCommands: ['STARTTLS'], authOptional: true }) {
  const unread: ReceivedMail[] = [];
  const faults = new Map<string, Fault[]>();
  const server = new SMTPServer({
    disableReverseLookup: true,
    closeTimeout: 1,
    onRcptTo({ address }, _, callback) {
      const fault = faults.get(address)?.[0];
      if (typeof fault !== 'string') return callback();
      void faults.get(address)!.shift();
      callback(Object.assign(new Error(`${fault.slice(4)} <${address}>`), { responseCode: Number(fault.slice(0, 3)) }));
    },
    onData(stream, { envelope, secure }, callback) {
      const to = envelope.rcptTo.map(({ address }) => address);
      void simpleParser(stream).then(async (parsed) => {
        const { subject = '', text = '' } = parsed;
        const links = text.match(/^https?:\/\/\S+$/gm) ?? [];
        unread.push({ to, subject, text, links, token: links[0]?.split('#')[1] ?? '', secure, parsed });
        await faults.get(to[0]!)?.shift();
        return callback();
      }, callback);
    },
    ...options,
  });
  // Ignore errors from clients that disconnect after a timeout.
  server.on('error', () => undefined);
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const { port } = server.server.address() as AddressInfo;
  const unreadOf = (address: string) => unread.filter(({ to }) => to.includes(address));

  /** Waits for the next unread email to this address. */
  async function next(address: string): Promise<ReceivedMail> {
    const mail = await eventually(() => unreadOf(address)[0], `an email to ${address}`, 20_000);
    unread.splice(unread.indexOf(mail), 1);
    return mail;
  }

  return {
    port,
    /** Settings for `startWholeSystem`. The public URL is used only in links, and is never requested. */
    settings: { mail: `smtp://127.0.0.1:${port}?from=hello@starling.example`, publicUrl: 'https://starling.example' },
    next,
    unreadOf,
    /** Injects one fault for each of the next delivery attempts to this address. */
    injectFaults: (address: string, ...each: Fault[]) => void faults.set(address, each),

    /** Adds and confirms an email address for a user who has just logged in. */
    async addConfirmedAddress(url: string, token: string, address: string, language = 'en'): Promise<void> {
      const change = 'mutation ($input: ChangeEmailInput!) { changeEmail(input: $input) { userErrors { code } } }';
      const [userError] = (await gql(url, change, { input: { address, language } }, token)).changeEmail.userErrors;
      if (userError) throw new Error(`${address}: ${userError.code}`);
      const confirm = 'mutation ($input: AccountLinkInput!) { confirmEmail(input: $input) { userErrors { code } } }';
      await gql(url, confirm, { input: { token: (await next(address)).token } });
    },

    stop: () => new Promise<void>((resolve) => server.close(resolve)),
  };
}
