import type { Node } from '../../node/node.ts';
import type { ReadSide } from '../../node/read-side.ts';
import type { BackupSteps } from '../runtime/background.ts';

type NodeParts = 'log' | 'embeddedLog' | 'media' | 'siteKeySource' | 'throttle' | 'clock' | 'random' | 'logger' | 'metrics';

/** The system to back up: the parts of a running node, or connections to a cluster's servers. */
export interface BackupSource extends Pick<Node, NodeParts>, Pick<ReadSide, 'database' | 'projections'> {
  /** The backup leaves free space for this directory. */
  readonly dataDirectory?: string;
  readonly startBackground?: () => Promise<BackupSteps | undefined>;
}
