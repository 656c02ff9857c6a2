import { printableReason } from '../health/describe.ts';

/** The fields that nodemailer adds to its errors. */
export interface SmtpError extends Error {
  readonly code?: string;
  readonly command?: string;
  readonly response?: string;
}

export interface SmtpFailure {
  /**
   * - `server`: no mail can be sent, because of the connection, the login, the sender address or a quota.
   * - `recipient`: the mailbox does not exist.
   * - `content`: the server will never accept this message.
   * - `temporary`: this recipient cannot receive mail at the moment.
   * - `unclear`: probably a configuration error, but it may affect only some recipients, as a relay rule can.
   */
  readonly cause: 'server' | 'recipient' | 'content' | 'temporary' | 'unclear';
  /** Contains no email address, link or password, so it may be logged. */
  readonly reason: string;
}

// Postfix and Exim report problems with the sender, the greeting and relaying only at RCPT TO, so the command does not show the cause. The enhanced
// status code (RFC 3463) is not enough either: Exim sends none, and Postfix uses the same words and class for unknown senders and recipients.
const senderProblem =
  /^(?:421|53[0458])\b|\b[45]\.(?:1\.[78]|4\.5)\b|\b(?:sender|helo|ehlo|from address|client host|authentication required|(?:daily|sending|relay) (?:\w+ )?(?:quota|limit|rate))\b/i;
const policyProblem = /\b5\.7\.\d|\brelay(?:ing)?\b(?! recipient)/i;
const unknownMailbox =
  /\b5\.(?:1\.(?:[1236]|10)|2\.1)\b|\b(?:(?:no such|unknown|invalid) (?:user|mailbox|recipient)|(?:user|mailbox|recipient) (?:unknown|not found|does not exist)|unroute?able address)\b/i;
const fullMailbox = /^552\b|\b5\.2\.2\b/;
const contentProblem = /\b5\.(?:6\.\d+|3\.4|2\.3)\b/;

export function classifySmtpError(error: SmtpError, recipient: string, password: string | undefined): SmtpFailure {
  const { message, code, command = '', response } = error;
  if (response === undefined) return { cause: 'server', reason: printableReason(withoutAddresses(message) || `${code}`) };
  const [localPart = '', domain = ''] = recipient.split('@');
  // Servers repeat the recipient, whose words must not influence the result.
  const text = withoutWord(withoutAddresses(response), domain);
  const secret = command.startsWith('AUTH') ? password : /^(?:RCPT TO|DATA)$/.test(command) ? localPart : undefined;
  const step = command === 'CONN' ? 'the connection' : command;
  return {
    cause: causeOf(command, text, recipient),
    reason: printableReason(`the server responded to ${step} with ${secret ? withoutWord(text, secret) : text}`),
  };
}

function causeOf(command: string, response: string, recipient: string): SmtpFailure['cause'] {
  // For such a recipient MAIL FROM requests SMTPUTF8, which the server may refuse.
  if (command === 'MAIL FROM' && /\P{ASCII}/u.test(recipient)) return 'unclear';
  if (command !== 'RCPT TO' && command !== 'DATA') return 'server';
  // Some servers repeat the bare local part, and a user with the address sender@… must not pause everyone's mail.
  if (senderProblem.test(response)) return senderProblem.test(recipient) ? 'unclear' : 'server';
  if (command === 'DATA') return contentProblem.test(response) ? 'content' : 'unclear';
  if (policyProblem.test(response)) return 'unclear';
  if (!response.startsWith('5') || fullMailbox.test(response)) return 'temporary';
  return unknownMailbox.test(response) ? 'recipient' : 'unclear';
}

/** Also removes links with a fragment, which holds the secret of a reset link. */
function withoutAddresses(text: string): string {
  return text.replace(/\S+/g, (word) => (/@|^[^/]*\/.*#/.test(word) ? '…' : word));
}

function withoutWord(text: string, word: string): string {
  return text.replace(new RegExp(`(?<![\\w.])${RegExp.escape(word)}(?!\\.?\\w)`, 'gi'), '…');
}
