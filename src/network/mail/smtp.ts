import { once } from 'node:events';
import { connect } from 'node:net';
import type { Clock } from '../../clock.ts';
import type { QueuedMail } from './queue.ts';
import type { MailServer } from '../../outside/mail-server.ts';

/** `refused`: there is no such mailbox. `rejected`: the server does not want this text. `deferred`: another attempt may help. */
export type Delivery = { readonly outcome: 'sent' } | { readonly outcome: 'refused' | 'rejected' | 'deferred'; readonly reason: string };

/** Hands one mail to the server. A `reason` holds no address, so it may be logged. */
export async function deliver(
  server: MailServer,
  { id, address, message }: QueuedMail,
  clock: Clock,
  signal: AbortSignal,
): Promise<Delivery> {
  const { createTransport } = await import('nodemailer');
  const { host, port, tls, auth, from, timeoutMs } = server;
  const { senderName, language, ...content } = message;
  // The socket is ours, since nodemailer cannot be told to give up a mail.
  const connection = connect({ host, port, noDelay: true });
  const broken = new Promise<never>((_, reject) => connection.on('error', reject));
  const cancel = clock.after(timeoutMs, () => connection.destroy(new Error(`no answer within ${timeoutMs / 1_000} s`)));
  const stop = () => connection.destroy(new Error('this node stops'));
  signal.addEventListener('abort', stop);
  if (signal.aborted) stop();
  try {
    await Promise.race([broken, once(connection, 'connect')]);
    const security = { secure: tls === 'implicit', requireTLS: tls === 'starttls', ignoreTLS: tls === 'none' };
    const sending = createTransport({ host, port, connection, greetingTimeout: timeoutMs, ...security, ...(auth && { auth }) }).sendMail({
      ...content,
      from: { name: senderName, address: from },
      // A text would be read as a list.
      to: { name: '', address },
      // The same in each attempt: a server that fell silent may have taken the mail.
      messageId: `<${id}@${from.split('@')[1]}>`,
      headers: { 'Auto-Submitted': 'auto-generated', 'Content-Language': language },
    });
    await Promise.race([broken, sending]);
    return { outcome: 'sent' };
  } catch (error) {
    return judge(error as SmtpError);
  } finally {
    cancel();
    signal.removeEventListener('abort', stop);
    connection.destroy();
  }
}

interface SmtpError extends Error {
  readonly code?: string;
  readonly command?: string;
  readonly response?: string;
  readonly responseCode?: number;
}

function judge({ message, code, command, response, responseCode = 0 }: SmtpError): Delivery {
  if (response === undefined) return { outcome: 'deferred', reason: message.replace(/\S*@\S*/g, '…') || `${code}` };
  // Servers repeat addresses in their sentences, so only the numbers are kept.
  const status = /^\d{3}(?:[ -]\d\.\d+\.\d+)?/.exec(response)?.[0] ?? 'no SMTP';
  const reason = `the server answered ${command} with ${status}`;
  if (responseCode >= 500 && command === 'DATA') return { outcome: 'rejected', reason };
  // A server that wants a log-in, or does not relay for us, says nothing about the mailbox.
  const isAboutMailbox = command === 'RCPT TO' && !/^530|5\.7\./.test(status);
  return { outcome: responseCode >= 500 && isAboutMailbox ? 'refused' : 'deferred', reason };
}
