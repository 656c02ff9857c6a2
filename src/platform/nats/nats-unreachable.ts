/** The initial connection to NATS failed. The message gives the server, the cause and a remedy, and never contains credentials. */
export class NatsUnreachable extends Error {
  readonly code = 'NATS_UNREACHABLE';
  override readonly name = 'NatsUnreachable';
}

/** Explains a NATS client error based on its code. `servers` must be `host:port` strings without credentials. */
export function toNatsUnreachable(servers: readonly string[], cause: unknown): NatsUnreachable {
  const where = servers.map((server) => `nats://${server}`).join(', ');
  return new NatsUnreachable(messageFor(where, cause), { cause });
}

function messageFor(where: string, cause: unknown): string {
  switch (codeOf(cause)) {
    case 'AUTHORIZATION_VIOLATION':
    case 'BAD_AUTHENTICATION':
    case 'BAD_CREDS':
      return `NATS at ${where} rejected the credentials: check the user and password (or the token) in NATS_URL, or the nkey in NATS_NKEY_FILE`;
    case 'TLS':
    case 'SERVER_OPT_NA':
    case 'UNABLE_TO_VERIFY_LEAF_SIGNATURE':
    case 'UNABLE_TO_GET_ISSUER_CERT_LOCALLY':
    case 'SELF_SIGNED_CERT_IN_CHAIN':
    case 'DEPTH_ZERO_SELF_SIGNED_CERT':
    case 'CERT_HAS_EXPIRED':
    case 'ERR_SSL_TLSV13_ALERT_CERTIFICATE_REQUIRED':
      return `cannot establish a TLS connection to NATS at ${where}: check that the server offers TLS, that its certificate is trusted (NATS_CA_FILE), and that it trusts the client certificate if it requires one (NATS_CERT_FILE)`;
    case 'ERR_TLS_CERT_ALTNAME_INVALID':
      // The client never checks a certificate against an IP address.
      return `the certificate of NATS at ${where} does not match that host: use the host name from the certificate, not an IP address`;
    case 'CONNECTION_REFUSED':
      return `cannot connect to NATS at ${where} (connection refused): start nats-server there, or unset NATS_URL to run without it`;
    case 'TIMEOUT':
    case 'CONNECTION_TIMEOUT':
      return `the connection to NATS at ${where} timed out: check that it is a nats-server, that no firewall blocks it, and whether it requires a client certificate (NATS_CERT_FILE)`;
    default:
      return `cannot connect to NATS at ${where} (${cause instanceof Error ? cause.message : 'no reason given'}): check NATS_URL, and the files in NATS_NKEY_FILE, NATS_CA_FILE, NATS_CERT_FILE and NATS_KEY_FILE`;
  }
}

function codeOf(cause: unknown): string | undefined {
  return typeof cause === 'object' && cause !== null && 'code' in cause ? String(cause.code) : undefined;
}
