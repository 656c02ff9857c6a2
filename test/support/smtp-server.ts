import type { AddressInfo } from 'node:net';
import { simpleParser } from 'mailparser';
import type { ParsedMail } from 'mailparser';
import { SMTPServer } from 'smtp-server';
import type { SMTPServerOptions } from 'smtp-server';
import { gql } from './graphql-client.ts';
import { eventually } from './wait-for.ts';

export interface ReceivedMail {
  /** Of the envelope. */
  readonly to: readonly string[];
  readonly subject: string;
  readonly text: string;
  readonly links: readonly string[];
  /** What stands behind the # of the first link. */
  readonly token: string;
  readonly secure: boolean;
  readonly parsed: ParsedMail;
}

/** An answer to the recipient, such as "550 no such user"; or a promise for which the server is silent after it has taken the text. */
type Trouble = string | Promise<unknown>;

export type SmtpServer = Awaited<ReturnType<typeof startSmtpServer>>;

/** A real SMTP server on the loopback. */
export async function startSmtpServer(options: SMTPServerOptions = { disabledCommands: ['STARTTLS'], authOptional: true }) {
  const unread: ReceivedMail[] = [];
  const troubles = new Map<string, Trouble[]>();
  const server = new SMTPServer({
    disableReverseLookup: true,
    closeTimeout: 1,
    onRcptTo({ address }, _, answer) {
      const trouble = troubles.get(address)?.[0];
      if (typeof trouble !== 'string') return answer();
      void troubles.get(address)!.shift();
      answer(Object.assign(new Error(`${trouble.slice(4)} <${address}>`), { responseCode: Number(trouble.slice(0, 3)) }));
    },
    onData(stream, { envelope, secure }, answer) {
      const to = envelope.rcptTo.map(({ address }) => address);
      void simpleParser(stream).then(async (parsed) => {
        const { subject = '', text = '' } = parsed;
        const links = text.match(/^https?:\/\/\S+$/gm) ?? [];
        unread.push({ to, subject, text, links, token: links[0]?.split('#')[1] ?? '', secure, parsed });
        await troubles.get(to[0]!)?.shift();
        return answer();
      }, answer);
    },
    ...options,
  });
  // Clients hang up on a server that is silent.
  server.on('error', () => undefined);
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const { port } = server.server.address() as AddressInfo;
  const unreadOf = (address: string) => unread.filter(({ to }) => to.includes(address));

  /** Waits for the oldest mail to this address that was not returned yet. */
  async function next(address: string): Promise<ReceivedMail> {
    const mail = await eventually(() => unreadOf(address)[0], `a mail to ${address}`, 20_000);
    unread.splice(unread.indexOf(mail), 1);
    return mail;
  }

  return {
    port,
    /** For `startWholeSystem`. The public address only stands in links: nothing answers there. */
    settings: { mail: `smtp://127.0.0.1:${port}?from=hello@starling.example`, publicUrl: 'https://starling.example' },
    next,
    unreadOf,
    /** One for each of the next attempts to reach this address. */
    makeTrouble: (address: string, ...each: Trouble[]) => void troubles.set(address, each),

    /** Adds and confirms an address for who has just logged in. */
    async giveAddress(url: string, token: string, address: string, language = 'en'): Promise<void> {
      const change = 'mutation ($input: ChangeEmailInput!) { changeEmail(input: $input) { userErrors { code } } }';
      const [refusal] = (await gql(url, change, { input: { address, language } }, token)).changeEmail.userErrors;
      if (refusal) throw new Error(`${address}: ${refusal.code}`);
      const confirm = 'mutation ($input: AccountLinkInput!) { confirmEmail(input: $input) { userErrors { code } } }';
      await gql(url, confirm, { input: { token: (await next(address)).token } });
    },

    stop: () => new Promise<void>((resolve) => server.close(resolve)),
  };
}
