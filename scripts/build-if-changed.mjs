// Runs `build.mjs` unless the last build is up to date.
import { isBuilt } from './built-from.mjs';

if (!isBuilt()) {
  console.error('Building Starling, because its source has changed.');
  await import('./build.mjs');
}
