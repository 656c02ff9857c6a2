// Parses DATABASE_URL as psql does: https://www.postgresql.org/docs/current/libpq-connect.html#LIBPQ-CONNSTRING

/** A PostgreSQL server, identified by URL (`DATABASE_URL`) or by the directory of its Unix socket. */
export type DatabaseTarget = { readonly url: string } | { readonly host: string; readonly user: string; readonly database: string };

const tlsModes = ['disable', 'allow', 'prefer', 'require', 'verify-ca', 'verify-full'] as const;
export type TlsMode = (typeof tlsModes)[number];

export interface DatabaseAddress {
  /** The hosts are tried in order. An undefined host or port means the driver's default. */
  readonly hosts: readonly { readonly host: string | undefined; readonly port: number | undefined }[];
  readonly user: string | undefined;
  readonly password: string | undefined;
  readonly database: string | undefined;
  readonly tls: {
    /** Undefined means `require` for a server with a public address, and otherwise `prefer`. */
    readonly mode: TlsMode | undefined;
    /** File paths. The root certificate `system` means the certificate authorities that Node.js trusts. */
    readonly rootCertificate: string | undefined;
    readonly certificate: string | undefined;
    readonly key: string | undefined;
    /** Starts the TLS handshake without negotiating it first (`sslnegotiation=direct`). */
    readonly direct: boolean;
  };
  readonly applicationName: string | undefined;
  /** Server parameters to set for each connection, as `-c NAME=VALUE`. */
  readonly options: string | undefined;
}

// A password can contain any character, so the pattern takes the shortest password that leaves a valid URL after it.
const host = String.raw`(?:\[[^\]/?#]*\]|[^\s:,@/?#[\]]*)(?::\d*)?`;
const urlPattern = new RegExp(
  String.raw`^postgres(?:ql)?://(?:(.*?)@)??(${host}(?:,${host})*)(?:/([^@/?#]*))?(?:\?((?:[^=&?#]+=[^&#]*&?)*))?$`,
  's',
);

/** @throws {Error} whose message omits the URL, because the URL may contain a password. */
export function parseDatabaseAddress(text: string): DatabaseAddress {
  const [, credentials, hosts, database, query = ''] = urlPattern.exec(text) ?? [];
  if (hosts === undefined) {
    throw new Error('expected a PostgreSQL URL: postgresql://USER:PASSWORD@HOST:PORT/DATABASE');
  }
  const parameters = new URLSearchParams(query);
  const parameter = (name: string) => parameters.get(name) || undefined;
  const colon = credentials?.indexOf(':') ?? -1;
  const [user, password] = colon < 0 ? [credentials, undefined] : [credentials!.slice(0, colon), credentials!.slice(colon + 1)];
  return {
    hosts: parseHosts(hosts, parameter('host'), parameter('port')),
    user: parameter('user') ?? decode(user),
    password: parameter('password') ?? decode(password),
    database: parameter('dbname') ?? decode(database),
    tls: {
      mode: parseTlsMode(parameter),
      rootCertificate: parameter('sslrootcert'),
      certificate: parameter('sslcert'),
      key: parameter('sslkey'),
      direct: parameter('sslnegotiation') === 'direct',
    },
    applicationName: parameter('application_name'),
    options: parameter('options'),
  };
}

/** The address without its credentials and options, for messages and comparisons. */
export function nameOfDatabase(url: string): string {
  const { hosts, database, user } = parseDatabaseAddress(url);
  const servers = hosts.map(({ host: name = 'localhost', port = 5432 }) => `${name}:${port}`);
  return `postgresql://${servers.toSorted().join()}/${database ?? user ?? ''}`;
}

/** The query parameters `host` and `port` override the URL's own host and port. */
function parseHosts(text: string, hostParameter: string | undefined, portParameter: string | undefined): DatabaseAddress['hosts'] {
  const named = text.split(',').map((entry) => /^(?:\[(.*)\]|([^:]*))(?::(\d*))?$/s.exec(entry)!);
  const names = hostParameter?.split(',') ?? named.map(([, ip, name]) => ip ?? decode(name));
  const ports = portParameter?.split(',') ?? named.map(([, , , port]) => port);
  return names.map((name, index) => {
    const port = ports.length === 1 ? ports[0] : ports[index];
    if (port && !(Number(port) >= 1 && Number(port) <= 65_535)) throw new Error('the port must be from 1 to 65535');
    return { host: name || undefined, port: port ? Number(port) : undefined };
  });
}

function parseTlsMode(parameter: (name: string) => string | undefined): TlsMode | undefined {
  const text = parameter('sslmode');
  if (text === undefined) {
    // The Node.js and Java drivers use `ssl` instead of `sslmode`.
    const ssl = parameter('ssl');
    if (ssl === 'no-verify') return 'require';
    if (ssl === 'false' || ssl === '0') return 'disable';
    if (ssl !== undefined || parameter('sslrootcert') !== undefined || parameter('sslcert') !== undefined) return 'verify-full';
    return parameter('sslnegotiation') === 'direct' ? 'require' : undefined;
  }
  if (text === 'no-verify') return 'require';
  const mode = tlsModes.find((each) => each === text);
  if (mode === undefined) throw new Error(`unknown sslmode "${text}": use one of ${tlsModes.join(', ')}`);
  return mode;
}

/** A % that does not start a valid escape sequence is taken literally. */
function decode(text: string | undefined): string | undefined {
  if (!text) return undefined;
  return text.replace(/(?:%[0-9a-f]{2})+/gi, (codes) => {
    try {
      return decodeURIComponent(codes);
    } catch {
      return codes;
    }
  });
}

/**
 * Fills in the missing parts of the URL from libpq's environment variables. The driver reads PGUSER, PGPASSWORD and PGDATABASE itself, but
 * ignores the others or interprets them differently.
 */
export function completeDatabaseAddress(address: string, environment: Readonly<Record<string, string | undefined>>): string {
  const { hosts, tls } = parseDatabaseAddress(address);
  const added = new URLSearchParams();
  const add = (parameter: string, variable: string, isMissing: boolean) => {
    if (isMissing && environment[variable]) added.set(parameter, environment[variable]);
  };
  add(
    'host',
    'PGHOST',
    hosts.every((each) => each.host === undefined),
  );
  add(
    'port',
    'PGPORT',
    hosts.every(({ port }) => port === undefined),
  );
  add('sslmode', 'PGSSLMODE', tls.mode === undefined);
  if (tls.mode !== undefined || added.has('sslmode')) {
    add('sslrootcert', 'PGSSLROOTCERT', tls.rootCertificate === undefined);
    add('sslcert', 'PGSSLCERT', tls.certificate === undefined);
    add('sslkey', 'PGSSLKEY', tls.key === undefined);
  }
  if (added.size === 0) return address;
  const hasQuery = urlPattern.exec(address)?.[4] !== undefined;
  return `${address}${hasQuery ? '&' : '?'}${added.toString()}`;
}
