// Builds the released versions ahead of the tests that need them, which would otherwise do it themselves.
import { releasedProgram, releases, type Release } from '../test/support/released-version.ts';

for (const release of Object.keys(releases)) await releasedProgram(release as Release);
