// Builds as `build.mjs` does, unless what was built last came out of the same files.
import { isBuilt } from './built-from.mjs';

if (!isBuilt()) {
  console.error('Starling is built, since its source has changed.');
  await import('./build.mjs');
}
