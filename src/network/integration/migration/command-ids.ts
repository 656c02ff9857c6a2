import type { RecordedCommit } from '../../../events/event-log.ts';
import { newCommandId, type CommandId } from '../../../events/ids.ts';
import type { Random } from '../../../platform/random.ts';

/** It lets a recovery find the point before a migration. */
const prefix = 'rows:';

export const newMigrationCommandId = (random: Random): CommandId => `${prefix}${newCommandId(random)}` as CommandId;

export const isMigrated = ({ metadata }: Pick<RecordedCommit, 'metadata'>): boolean => metadata?.commandId.startsWith(prefix) === true;

/** Whether a row, rather than a user, caused a commit whose other events do not show that. */
export const isWrittenByRow = ({ events }: Pick<RecordedCommit, 'events'>): boolean => events.some(({ type }) => type === 'RowMigrated');
