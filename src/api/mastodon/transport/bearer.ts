import type { Call } from '../route.ts';

/** The access token of a request, or an empty string. */
export function readAccessToken({ request, params }: Call): string {
  return /^bearer +(\S+)$/i.exec(request.headers.authorization ?? '')?.[1] ?? params.text('access_token') ?? '';
}
