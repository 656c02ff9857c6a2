import { readProgramSearch } from '../src/config/config.ts';
import { systemClock } from '../src/platform/clock.ts';
import { createLogger } from '../src/platform/logger.ts';
import { startEmbeddedPostgres, type EmbeddedPostgres } from '../src/projections/postgres/embedded/server.ts';

/** Starts a server with the same binaries and settings as Starling's embedded one. */
export function startPostgres(directory: string): Promise<EmbeddedPostgres> {
  return startEmbeddedPostgres({ directory, clock: systemClock, logger: createLogger('warn'), environment: readProgramSearch() });
}
