import { parseUrl } from '../../text/parse-url.ts';
import { limits } from '../limits.ts';

// No error message repeats its input: a URL can carry a token in its user info, path or query.

export interface WebhookSettings {
  readonly url: string;
  /** The signing keys, in base64. */
  readonly keys: readonly string[];
  /** Undefined means all types. */
  readonly types: readonly string[] | undefined;
}

export const webhookSecretAdvice = 'generate a secret with: echo "whsec_$(openssl rand -base64 32)"';

/** The range that the Standard Webhooks specification allows. */
const [keyBytesMin, keyBytesMax] = [24, 64];

export function parseWebhookUrl(text: string): string {
  if (/[,\s]https?:\/\//.test(text.trim()))
    throw new TypeError('only one URL is supported: let your other services read the event feed instead');
  const url = parseUrl(text);
  if (!url || !/^https?:$/.test(url.protocol) || url.hash !== '' || !isDecodable(`${url.username}:${url.password}`))
    throw new TypeError('expected a URL such as https://example.org/webhook; write / # ? % in a password as %2F %23 %3F %25');
  return url.href;
}

export function parseWebhookSecrets(text: string): string[] {
  const keys = text.split(',').map((secret) => secret.trim().replace(/^whsec_/, ''));
  if (keys.length > limits.webhookSecretsMax) throw new TypeError(`use at most ${limits.webhookSecretsMax} secrets`);
  for (const [index, key] of keys.entries()) {
    const bytes = Buffer.from(key, 'base64');
    // Node.js ignores invalid characters, which a receiver's library would reject.
    if (bytes.toString('base64') === key && bytes.length >= keyBytesMin && bytes.length <= keyBytesMax) continue;
    const subject = keys.length === 1 ? 'the secret' : `secret ${index + 1}`;
    throw new TypeError(`${subject} is not ${keyBytesMin} to ${keyBytesMax} bytes in base64; ${webhookSecretAdvice}`);
  }
  return keys;
}

function isDecodable(text: string): boolean {
  try {
    decodeURIComponent(text);
    return true;
  } catch {
    return false;
  }
}
