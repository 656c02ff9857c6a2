// Downloads snac2, the ActivityPub server that the federation tests run against, into node_modules/.cache. It installs nothing.

import { existsSync, renameSync } from 'node:fs';
import { dirname } from 'node:path';
import { fileURLToPath } from 'node:url';
import { fetchPackages } from './debian-packages.ts';

const folder = fileURLToPath(new URL('../node_modules/.cache/snac', import.meta.url));

try {
  // The package needs a newer C library than stable Debian has.
  if (!existsSync(folder)) fetchPackages(['snac2', 'libc6'], dirname(folder), (unpacked) => renameSync(unpacked, folder));
} catch (error) {
  console.error(`snac2 could not be installed, so its tests will be skipped: ${String(error)}`);
}
