import { UsageError } from '../../config/usage-error.ts';
import { parseUrl } from '../../text/parse-url.ts';

/**
 * Returns the gateway's base URL, without `/graphql` or a trailing slash.
 * @throws {UsageError}
 */
export function parseGatewayUrl(text: string): string {
  const address = text.includes('://') ? text : `http://${text}`;
  const url = parseUrl(address);
  if (url === undefined || !/^https?:$/.test(url.protocol))
    throw new UsageError(`--url: "${text}" is not a gateway URL, such as http://localhost:8080`);
  return `${url.origin}${url.pathname}`.replace(/\/+(?:graphql\/?)?$/, '');
}
