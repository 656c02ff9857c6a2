import type { WholeSystem } from '../../support/whole-system.ts';
import type { Windows } from '../../support/windows.ts';

/** What the subjects of `site-subjects.test.ts` share. Each signs up people of its own. */
export interface Stage {
  readonly system: WholeSystem;
  readonly windows: Windows;
}
