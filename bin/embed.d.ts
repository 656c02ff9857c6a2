/** Settings as in docs/reference/settings.md. The environment is not read. */
export interface StarlingSettings {
  /** The data directory: `./data` unless it is given. */
  readonly data?: string;
  /** 0, the default here, takes any free port. */
  readonly port?: number;
  readonly host?: string;
  /** `debug`, `info`, `warn` (the default here), `error` or `silent`. Logs are JSON lines on standard error. */
  readonly logLevel?: string;
  readonly label?: string;
  /** Address of an existing PostgreSQL, instead of the embedded one. */
  readonly database?: string;
  readonly origins?: string;
  /** An OpenID provider, as `STARLING_OIDC`. */
  readonly oidc?: string;
  /** An SMTP server, as `STARLING_MAIL`. */
  readonly mail?: string;
  readonly operators?: string;
  readonly rates?: string;
  readonly publicUrl?: string;
  readonly trustProxy?: string;
}

export interface Starling {
  /** `http://HOST:PORT`. GraphQL is at `/graphql`. */
  readonly url: string;
  /** Finishes what runs, then stops everything and releases the data directory. */
  stop(): Promise<void>;
}

/** Starts event log, actors, read models and gateway in this process. Resolves when the gateway answers. */
export function startStarling(settings?: StarlingSettings): Promise<Starling>;
