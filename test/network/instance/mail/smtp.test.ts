import { expect, onTestFinished, test } from 'vitest';
import { readConfig } from '../../../../src/config/config.ts';
import { parseEmailAddress } from '../../../../src/config/addresses/mail-address.ts';
import { compose } from '../../../../src/network/instance/mail/compose.ts';
import { deliver } from '../../../../src/network/instance/mail/smtp.ts';
import { startSmtpServer } from '../../../support/smtp-server.ts';

const address = 'ada@example.org';
const serverOf = (STARLING_MAIL: string) => readConfig({}, { STARLING_MAIL }).mail!;

async function start(options?: Parameters<typeof startSmtpServer>[0]) {
  const smtp = await startSmtpServer(options);
  onTestFinished(smtp.stop);
  const send = ({ words = 'Hello', more = '', publicUrl = '', signal = new AbortController().signal } = {}) => {
    const { message } = compose(() => ({ subject: words, text: [words], path: 'x' }), 'ar', { name: words, url: smtp.settings.publicUrl });
    return deliver(serverOf(smtp.settings.mail + more), publicUrl, { id: 'one', userId: null, address, message }, signal);
  };
  return { ...smtp, send };
}

test('text cannot inject a header, a recipient or an HTML element', async () => {
  const { send, next } = await start();
  const words = '" <eve@example.org>, سرب\r\nBcc: eve@example.org\r\n.\r\n<img src=x>';
  expect(await send({ words })).toBeUndefined();
  const { to, parsed, text } = await next(address);
  expect([to, parsed.bcc, parsed.from!.value.map((each) => each.address)]).toEqual([[address], undefined, ['hello@starling.example']]);
  expect(text).toContain(words.replaceAll('\r', ''));
  expect(parsed.html).toContain('dir="rtl"');
  expect(parsed.html).not.toContain('<img');
});

test.each([
  ['450 4.2.0', 'temporary'],
  ['550 5.1.1', 'recipient'],
  ['554 5.7.1', 'unclear'],
])('classifies %s as "%s", and removes the email address from the reason', async (status, cause) => {
  const { send, injectFaults } = await start();
  injectFaults(address, `${status} no`);
  expect(await send()).toEqual({ cause, reason: `the server responded to RCPT TO with ${status} no …` });
});

test('a delivery to an unresponsive server can be aborted', async () => {
  const { send, next, injectFaults } = await start();
  injectFaults(address, new Promise(() => undefined));
  const timeout = new AbortController();
  void next(address).then(() => timeout.abort(new Error('too slow')));
  expect(await send({ signal: timeout.signal })).toEqual({ cause: 'server', reason: 'too slow' });
});

test('EHLO always has a fully qualified name', async () => {
  const names: string[] = [];
  const { send } = await start({
    disabledCommands: ['STARTTLS'],
    authOptional: true,
    onMailFrom(_, session, done) {
      names.push(session.hostNameAppearsAs);
      done();
    },
  });
  for (const publicUrl of ['https://social.example:8443/path', 'http://localhost', 'http://127.0.0.1']) await send({ publicUrl });
  await send({ more: '&helo=out.example' });
  expect(names).toEqual(['social.example', 'starling.example', 'starling.example', 'out.example']);
  expect(() => send({ more: '&helo=a%0D%0AQUIT' })).toThrow('helo must be a host name');
});

test.each([
  ['does not offer STARTTLS', undefined, /STARTTLS/],
  ['has an untrusted certificate', { authOptional: true }, /certificate/],
])('when TLS is required, nothing is sent to a server that %s', async (_, options, reason) => {
  const { send } = await start(options);
  expect(await send({ more: '&tls=true' })).toEqual({ cause: 'server', reason: expect.stringMatching(reason) });
});

test('TLS is required by default for every host except loopback', () => {
  const tlsOf = (server: string) => serverOf(`${server}?from=${address}`).tls;
  expect(['smtp://localhost', 'smtp://[::1]:25', 'smtp://127.0.0.1.example', 'smtps://mail.example'].map(tlsOf)).toEqual([
    'none',
    'none',
    'starttls',
    'implicit',
  ]);
  expect(serverOf('smtp://a+b@example.org:p%2F+@mail.example')).toMatchObject({
    port: 587,
    from: 'a+b@example.org',
    auth: { pass: 'p/+' },
  });
});

test.each([
  ['https://u:hush@mail.example', 'must look like'],
  ['smtp://u:hush/hush@mail.example', '%2F'],
  ['smtp://u:hush%@mail.example', '%25'],
  ['smtp://u:hush@mail.example', 'from='],
  ['smtp://mail.example?hush', 'the only supported query parameters'],
  [`smtp://mail.example?from=${address}&timeout=hush`, 'seconds'],
])('rejects %s with a hint, without revealing the secret', (text, hint) => {
  expect(() => serverOf(text)).toThrow(new RegExp(`^STARLING_MAIL: (?!.*hush).*${hint}`));
});

test('an email address must be a single plain mailbox', () => {
  expect([" O'Neil+x@Example.ORG ", 'jörg@bücher.example'].map(parseEmailAddress)).toEqual([
    "O'Neil+x@example.org",
    'jörg@xn--bcher-kva.example',
  ]);
  const wrong = [
    '',
    'a',
    'a@b',
    'a@@b.org',
    'a..b@c.org',
    'A <a@b.org>',
    '"a"@b.org',
    'a@b.org/c',
    'a@1.2.3.4',
    'a\0@b.org',
    'a%c.org@b.org',
  ];
  expect([...wrong, `${'a'.repeat(65)}@b.org`].filter(parseEmailAddress)).toEqual([]);
});
