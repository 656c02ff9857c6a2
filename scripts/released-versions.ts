// Builds the released versions ahead of the tests that need them, which would otherwise do it themselves.
import { releasedProgram } from '../test/support/released-version.ts';

await releasedProgram('first');
await releasedProgram('second');
await releasedProgram('last');
