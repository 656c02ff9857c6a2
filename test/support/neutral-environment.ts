/** Returns the environment without the developer's own settings, which must not affect child processes, and without internet access. */
export function neutralEnvironment(): NodeJS.ProcessEnv {
  const ours = /^(STARLING_|AWS_|DATABASE_URL$|NATS_|OTEL_|EVENTSTOREDB_URL$|PG[A-Z]+$|FORCE_COLOR$|NODE_EXTRA_CA_CERTS$)/;
  const kept = Object.entries(process.env).filter(([name]) => !ours.test(name) || /^STARLING_(NATS_SERVER|POSTGRES_BIN)$/.test(name));
  return { ...Object.fromEntries(kept), NO_COLOR: '1', STARLING_INTERNET_ACCESS: 'none', AWS_EC2_METADATA_DISABLED: 'true' };
}
