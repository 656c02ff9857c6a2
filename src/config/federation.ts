interface Settings {
  readonly backendOnly: boolean;
  readonly publicUrl: string | undefined;
  readonly federationOrigins: readonly string[];
}

/** Returns the reason why a system with these settings cannot federate, if there is one. */
export function findFederationObstacle({ backendOnly, publicUrl, federationOrigins }: Settings): string | undefined {
  if (backendOnly) return 'a system that runs with --backend-only cannot federate';
  if (publicUrl === undefined) return "set --public-url to the site's permanent address, such as https://social.example.org";
  if (new URL(publicUrl).origin !== publicUrl) return '--public-url must have no path, because other servers find accounts by their domain';
  if (publicUrl.startsWith('http:') && federationOrigins.length === 0)
    return '--public-url must start with https://, unless you list the servers of a private network in --federation-origins';
  return undefined;
}
