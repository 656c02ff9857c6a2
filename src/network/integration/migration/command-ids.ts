import type { RecordedCommit } from '../../../events/event-log.ts';
import { newCommandId, type CommandId } from '../../../events/ids.ts';
import type { Random } from '../../../platform/random.ts';

/** It lets a recovery find the point before a migration. */
const prefix = 'rows:';

export const newMigrationCommandId = (random: Random): CommandId => `${prefix}${newCommandId(random)}` as CommandId;

export const isMigrated = ({ metadata }: Pick<RecordedCommit, 'metadata'>): boolean => metadata?.commandId.startsWith(prefix) === true;
