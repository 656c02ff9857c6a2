import { limits } from '../../../config/limits.ts';

export const recordErrors = {
  'record-exists': 'You already have a record with this key in this collection. To replace it, delete it first.',
  'too-many-records': `You can have at most ${limits.recordsMax} records. Delete some before you create more.`,
};
