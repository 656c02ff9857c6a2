import { parseUrl } from '../../text/parse-url.ts';

export interface ProviderAddress {
  readonly issuer: string;
  readonly clientId: string;
  /** Empty for a public client. */
  readonly secret: string;
  /** The name shown on the login button. */
  readonly name: string;
  /** Whether the provider's users can sign up even when registration is closed. */
  readonly admitsAll: boolean;
}

/** @throws {TypeError} whose message omits the URL, because the URL contains a secret. */
export function parseProviderAddress(text: string): ProviderAddress {
  const url = parseUrl(text);
  if (!url?.username || url.hash !== '' || !/^https?:$/.test(url.protocol) || /%(?![\da-f]{2})/i.test(`${url.username}:${url.password}`))
    throw new TypeError('expected https://CLIENT:SECRET@ISSUER?name=NAME; write / # ? % in the secret as %2F %23 %3F %25');
  if (url.protocol === 'http:' && !['localhost', '127.0.0.1', '[::1]'].includes(url.hostname))
    throw new TypeError('an identity provider on another machine must use https');
  const { name, join, ...others } = Object.fromEntries(url.searchParams);
  if (Object.keys(others).length > 0 || (join !== undefined && join !== 'always'))
    throw new TypeError('the only supported query parameters are name=NAME and join=always');
  return {
    issuer: `${url.origin}${url.pathname}`,
    clientId: decodeURIComponent(url.username),
    secret: decodeURIComponent(url.password),
    name: name || url.hostname,
    admitsAll: join === 'always',
  };
}
