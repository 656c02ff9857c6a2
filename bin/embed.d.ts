/** See docs/reference/settings.md. Environment variables are ignored. */
export interface StarlingSettings {
  /** The data directory. Defaults to `./data`. */
  readonly data?: string;
  /** Defaults to 0, which selects a free port. */
  readonly port?: number;
  readonly host?: string;
  /** `debug`, `info`, `warn` (the default here), `error` or `silent`. Logs are JSON lines on standard error. */
  readonly logLevel?: string;
  readonly label?: string;
  /** The URL of an existing PostgreSQL database to use instead of the embedded one. */
  readonly database?: string;
  readonly origins?: string;
  /** An OpenID Connect identity provider, in the format of `STARLING_OIDC`. */
  readonly oidc?: string;
  /** An SMTP server, in the format of `STARLING_MAIL`. */
  readonly mail?: string;
  readonly operators?: string;
  readonly rates?: string;
  readonly publicUrl?: string;
  readonly trustProxy?: string;
}

export interface Starling {
  /** `http://HOST:PORT`. GraphQL is at `/graphql`. */
  readonly url: string;
  /** Waits for work in flight, shuts down, and releases the data directory. */
  stop(): Promise<void>;
}

/** Starts the event log, actors, read models and gateway in this process. Resolves when the gateway is ready. */
export function startStarling(settings?: StarlingSettings): Promise<Starling>;
