import { readFile } from 'node:fs/promises';
import tls from 'node:tls';
import { afterAll, expect, onTestFinished, test, vi } from 'vitest';
import { readConfig } from '../../src/config/config.ts';
import { compose } from '../../src/network/instance/mail/compose.ts';
import { deliver } from '../../src/network/instance/mail/smtp.ts';
import { createCertificates } from '../support/certificates.ts';
import { startSmtpServer } from '../support/smtp-server.ts';
import { createTempDir } from '../support/temp-dir.ts';

const directory = await createTempDir('mail-tls');
afterAll(() => directory.remove());
const files = await createCertificates(directory.path);
const [ca, cert, key] = await Promise.all([readFile(files.ca), readFile(files.server.cert), readFile(files.server.key)]);

/** A running process cannot add to NODE_EXTRA_CA_CERTS. */
function trustTestAuthority(): void {
  const connect = tls.connect;
  const trusting = (options: tls.ConnectionOptions, onSecure: () => void) => connect({ ...options, ca }, onSecure);
  const spy = vi.spyOn(tls, 'connect').mockImplementation(trusting as typeof connect);
  onTestFinished(() => spy.mockRestore());
}

test.for([
  ['STARTTLS', 'smtp', '&tls=true'],
  ['implicit TLS', 'smtps', ''],
])('with %s, the password and the email go only to a server with a trusted certificate', async ([, scheme, more]) => {
  const passwords: unknown[] = [];
  const smtp = await startSmtpServer({
    secure: scheme === 'smtps',
    cert,
    key,
    onAuth({ password }, _, callback) {
      passwords.push(password);
      callback(null, { user: 'sky' });
    },
  });
  onTestFinished(smtp.stop);
  const server = readConfig({}, { STARLING_MAIL: `${scheme}://sky:hush@localhost:${smtp.port}?from=hello@starling.example${more}` }).mail!;
  const { message } = compose(() => ({ subject: 'Hello', text: ['Hello'], path: 'x' }), 'en', { name: 'Sky', url: 'https://sky.example' });
  const send = () => deliver(server, '', { id: 'one', userId: null, address: 'ada@example.org', message }, new AbortController().signal);

  expect([await send(), passwords]).toEqual([{ cause: 'server', reason: expect.stringMatching(/certificate/) }, []]);
  trustTestAuthority();
  expect([await send(), passwords]).toEqual([undefined, ['hush']]);
  expect(await smtp.next('ada@example.org')).toMatchObject({ subject: 'Hello', secure: true });
});
