import { once } from 'node:events';
import { connect } from 'node:net';
import type { MailServer } from '../../../config/addresses/mail-server.ts';
import { parseUrl } from '../../../text/parse-url.ts';
import type { QueuedMail } from './queue.ts';
import { classifySmtpError, type SmtpError, type SmtpFailure } from './smtp-failure.ts';

/** Submits one email. Returns undefined if the server accepted it. */
export async function deliver(
  server: MailServer,
  publicUrl: string,
  { id, address, message }: QueuedMail,
  signal: AbortSignal,
): Promise<SmtpFailure | undefined> {
  const { createTransport } = await import('nodemailer');
  const { host, port, tls, auth, from, timeoutMs } = server;
  const { senderName, language, unsubscribeUrl, ...content } = message;
  // We open the socket ourselves, because nodemailer cannot abort a send.
  const connection = connect({ host, port, noDelay: true });
  const broken = new Promise<never>((_, reject) => connection.on('error', reject));
  const stop = () => connection.destroy(signal.reason as Error);
  signal.addEventListener('abort', stop);
  if (signal.aborted) stop();
  try {
    await Promise.race([broken, once(connection, 'connect')]);
    const security = { secure: tls === 'implicit', requireTLS: tls === 'starttls', ignoreTLS: tls === 'none' };
    const greeting = { name: greetingName(server, publicUrl), greetingTimeout: timeoutMs };
    const sending = createTransport({ host, port, connection, ...greeting, ...security, ...(auth && { auth }) }).sendMail({
      ...content,
      from: { name: senderName, address: from },
      // A plain string would be parsed as a list of addresses.
      to: { name: '', address },
      // Stable across retries, because a server that timed out may still have accepted the email.
      messageId: `<${id}@${from.split('@')[1]}>`,
      headers: {
        'Auto-Submitted': 'auto-generated',
        'Content-Language': language,
        ...(unsubscribeUrl && unsubscribeHeaders(unsubscribeUrl)),
      },
    });
    await Promise.race([broken, sending]);
    return undefined;
  } catch (error) {
    return classifySmtpError(error as SmtpError, address, auth?.pass);
  } finally {
    signal.removeEventListener('abort', stop);
    connection.destroy();
  }
}

/** `prepared` keeps the URL on the header's first line, where mail providers look for it. */
function unsubscribeHeaders(url: string) {
  return { 'List-Unsubscribe': { prepared: true, value: `<${url}>` }, 'List-Unsubscribe-Post': 'List-Unsubscribe=One-Click' };
}

/** Strict servers demand a fully qualified name in EHLO, which the host name of a container is not. */
function greetingName({ helo, from }: MailServer, publicUrl: string): string {
  const host = parseUrl(publicUrl)?.hostname ?? '';
  return helo ?? (/\.[a-z][\w-]*$/.test(host) ? host : from.split('@')[1]!);
}
