import { expect, it } from 'vitest';
import { parseRetryAfter } from '../../../../src/network/instance/delivery/retry-after.ts';
import { classifySmtpError } from '../../../../src/network/instance/mail/smtp-failure.ts';

const classify = (command: string, response: string, recipient = 'ada@example.org') =>
  classifySmtpError(Object.assign(new Error(response), { command, response }), recipient, 'hu$h');

it.each([
  ['RCPT TO', '550 5.1.0 <hello@site.example>: Sender address rejected: User unknown in local recipient table', 'server'],
  ['RCPT TO', '550-Verification failed for <hello@site.example>\n550-Unrouteable address\n550 Sender verify failed', 'server'],
  ['RCPT TO', '504 5.5.2 <box>: Helo command rejected: need fully-qualified hostname', 'server'],
  ['RCPT TO', '554 5.7.1 <unknown[127.0.0.1]>: Client host rejected: Access denied', 'server'],
  ['RCPT TO', '530 5.7.0 Must issue a STARTTLS command first', 'server'],
  ['RCPT TO', '421 Closing connection', 'server'],
  ['MAIL FROM', '550 5.1.1 No such user', 'server'],
  ['AUTH PLAIN', '535 5.7.8 Error: authentication failed', 'server'],
  ['DATA', '550 5.4.5 Daily user sending limit exceeded', 'server'],
  ['DATA', '454 Throttling failure: Daily message quota exceeded', 'server'],
  ['DATA', '554 Message rejected: Email address is not verified', 'unclear'],
  ['RCPT TO', '550 relay not permitted', 'unclear'],
  ['RCPT TO', '454 4.7.1 <ada@example.org>: Relay access denied', 'unclear'],
  ['RCPT TO', '554 5.7.1 <ada@example.org>: Recipient address rejected: Access denied', 'unclear'],
  ['RCPT TO', '550 Requested action not taken: mailbox unavailable', 'unclear'],
  ['RCPT TO', '450 4.1.1 <ada@example.org>: Recipient address rejected: User unknown', 'temporary'],
  ['RCPT TO', '552 5.2.2 Mailbox full', 'temporary'],
  ['RCPT TO', '550 5.1.1 <ada@example.org>: Recipient address rejected: User unknown in relay recipient table', 'recipient'],
  ['RCPT TO', '550 Unrouteable address', 'recipient'],
  ['RCPT TO', '550 No Such User Here', 'recipient'],
  ['DATA', '552 5.3.4 Error: message file too big', 'content'],
])('%s with "%s" has the cause "%s"', (command, response, cause) => {
  expect(classify(command, response).cause).toBe(cause);
});

it('does not mistake words in a recipient’s address for a server problem', () => {
  for (const response of [
    '550 5.1.1 <sender@helo.example> unknown',
    '550 5.1.2 No route to helo.example.',
    '550 5.1.1 User unknown: sender',
  ])
    expect(classify('RCPT TO', response, 'sender@helo.example').cause).not.toBe('server');
});

it('removes addresses, secret links and the password from the reason', () => {
  expect(classify('DATA', '554 Ada (ada@example.org) may not get https://site.example/reset#abc').reason).toMatch(/554 … … may not get …$/);
  expect(classify('AUTH PLAIN', '535 hu$h is wrong').reason).toMatch(/535 … is wrong$/);
});

it.each([
  ['120', 120_000],
  ['Sun, 06 Nov 1994 08:49:37 GMT', 37_000],
  ['Sunday, 06-Nov-94 08:49:37 GMT', 37_000],
  ['Sun Nov  6 08:49:37 1994', 37_000],
  ['Sat, 05 Nov 1994 08:49:37 GMT', 0],
  ['soon', 0],
  [undefined, 0],
])('reads Retry-After: %s', (header, ms) => {
  expect(parseRetryAfter(header, Date.UTC(1994, 10, 6, 8, 49))).toBe(ms);
});
