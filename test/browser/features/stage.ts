import type { WholeSystem } from '../../support/whole-system.ts';
import type { Windows } from '../../support/windows.ts';

/** Shared by the suites in `features.test.ts`. Each suite signs up its own users. */
export interface Stage {
  readonly system: WholeSystem;
  readonly windows: Windows;
}
