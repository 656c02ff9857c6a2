import { UsageError } from '../../config/usage-error.ts';
import { parseUrl } from '../../text/parse-url.ts';

/** Without `/graphql`, and without a slash at the end. @throws {UsageError} */
export function readUrl(text: string): string {
  const address = text.includes('://') ? text : `http://${text}`;
  const url = parseUrl(address);
  if (url === undefined || !/^https?:$/.test(url.protocol))
    throw new UsageError(`--url: "${text}" is no address of a gateway, such as http://localhost:8080`);
  return `${url.origin}${url.pathname}`.replace(/\/+(?:graphql\/?)?$/, '');
}
