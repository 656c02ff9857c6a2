import { expect, onTestFinished, test } from 'vitest';
import { systemClock } from '../../src/clock.ts';
import type { Clock } from '../../src/clock.ts';
import { readConfig } from '../../src/config.ts';
import { readAddress } from '../../src/outside/mail-address.ts';
import { compose } from '../../src/network/mail/letter.ts';
import { deliver } from '../../src/network/mail/smtp.ts';
import { startSmtpServer } from '../support/smtp-server.ts';

const address = 'ada@example.org';
const serverOf = (STARLING_MAIL: string) => readConfig({}, { STARLING_MAIL }).mail!;

async function start(options?: Parameters<typeof startSmtpServer>[0]) {
  const smtp = await startSmtpServer(options);
  onTestFinished(smtp.stop);
  const send = ({ words = 'Hello', more = '', clock = systemClock, signal = new AbortController().signal } = {}) => {
    const { message } = compose(() => ({ subject: words, text: [words], path: 'x' }), 'ar', { name: words, url: smtp.settings.publicUrl });
    return deliver(serverOf(smtp.settings.mail + more), { id: 'one', userId: null, address, message, attempts: 1 }, clock, signal);
  };
  return { ...smtp, send };
}

test('no text adds a header, a recipient or an element', async () => {
  const { send, next } = await start();
  const words = '" <eve@example.org>, سرب\r\nBcc: eve@example.org\r\n.\r\n<img src=x>';
  expect(await send({ words })).toEqual({ outcome: 'sent' });
  const { to, parsed, text } = await next(address);
  expect([to, parsed.bcc, parsed.from!.value.map((each) => each.address)]).toEqual([[address], undefined, ['hello@starling.example']]);
  expect(text).toContain(words.replaceAll('\r', ''));
  expect(parsed.html).toContain('dir="rtl"');
  expect(parsed.html).not.toContain('<img');
});

test.each([
  ['450 4.2.0', 'deferred'],
  ['550 5.1.1', 'refused'],
  ['554 5.7.1', 'deferred'],
])('after %s a mail is %s, and the reason has no address', async (status, outcome) => {
  const { send, makeTrouble } = await start();
  makeTrouble(address, `${status} no`);
  expect(await send()).toEqual({ outcome, reason: `the server answered RCPT TO with ${status}` });
});

test('a silent server is left when the time is over, or the node stops', async () => {
  const { send, next, makeTrouble } = await start();
  const never = new Promise(() => undefined);
  makeTrouble(address, never, never);
  const clock: Clock = {
    ...systemClock,
    after(_, timeOut) {
      void next(address).then(timeOut);
      return () => undefined;
    },
  };
  expect(await send({ clock })).toEqual({ outcome: 'deferred', reason: 'no answer within 30 s' });
  const stopping = new AbortController();
  void next(address).then(() => stopping.abort());
  expect(await send({ signal: stopping.signal })).toEqual({ outcome: 'deferred', reason: 'this node stops' });
});

test.each([
  ['offers none', undefined, /STARTTLS/],
  ['has a certificate that nobody vouches for', { authOptional: true }, /certificate/],
])('where TLS is due, a server that %s gets nothing', async (_, options, reason) => {
  const { send } = await start(options);
  expect(await send({ more: '&tls=true' })).toEqual({ outcome: 'deferred', reason: expect.stringMatching(reason) });
});

test('TLS is due everywhere but on the loopback', () => {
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
  ['smtp://mail.example?hush', 'knows only'],
  [`smtp://mail.example?from=${address}&timeout=hush`, 'seconds'],
])('%s is refused with the cure, and is not repeated', (text, cure) => {
  expect(() => serverOf(text)).toThrow(new RegExp(`^STARLING_MAIL: (?!.*hush).*${cure}`));
});

test('an address is one bare mailbox', () => {
  expect([" O'Neil+x@Example.ORG ", 'jörg@bücher.example'].map(readAddress)).toEqual([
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
  expect([...wrong, `${'a'.repeat(65)}@b.org`].filter(readAddress)).toEqual([]);
});
