import { expect, test } from 'vitest';
import { readConfig } from '../../../../src/config/config.ts';
import { runNode } from '../../../../src/operations/run-node.ts';
import { silentLogger } from '../../../../src/platform/logger.ts';
import { tempDir } from '../../../support/temp-dir.ts';
import { webhookSecret } from '../../../support/webhook-receiver.ts';

const valid = { webhookUrl: 'http://127.0.0.1:3000/hook', webhookSecret };

test.each([
  [{ webhookUrl: 'localhost:3000/hunter2' }, 'STARLING_WEBHOOK_URL: expected a URL'],
  [{ webhookUrl: 'http://ada:hunter2%@localhost/' }, 'as %2F %23 %3F %25'],
  [{ webhookUrl: 'http://localhost/hunter2,http://localhost/b' }, 'only one URL'],
  [{ webhookSecret: undefined }, 'STARLING_WEBHOOK_SECRET: a webhook requires this setting; generate'],
  [{ webhookSecret: 'whsec_hunter22' }, 'the secret is not 24 to 64 bytes in base64'],
  [{ webhookSecret: `${webhookSecret},${'hunter2-'.repeat(5)}` }, 'secret 2 is not'],
  [{ webhookSecret: Array(11).fill(webhookSecret).join() }, 'at most 10'],
])('rejects invalid settings without repeating them (%#)', (settings, message) => {
  const read = () => readConfig({ ...valid, ...settings }, {});
  expect(read).toThrow(message);
  expect(read).not.toThrow('hunter2');
});

test('removing only the URL turns the webhook off', () => {
  expect(readConfig({ webhookSecret, webhookTypes: 'post.created' }, {}).webhook).toBeUndefined();
});

test('a node does not start with a misspelled event type', async () => {
  const config = readConfig({ ...valid, webhookTypes: 'like.created, post.create', data: await tempDir('types'), port: '0' }, {});
  await expect(runNode(config, config.roles, silentLogger)).rejects.toThrow(/STARLING_WEBHOOK_TYPES: "post.create" .*post\.created/);
});
