import { field, type ValuesOf } from '../../../events/fields.ts';

const fields = {
  /** Its data directory, or `jetstream:SPACE`. */
  location: field.nonEmptyText,
  logId: field.nonEmptyText,
  /** The last of its commits that the recovery read. */
  lastCommit: field.integer,
  /** Also true if the recovery could not tell. */
  wasRunning: field.boolean,
};

/** The system that a recovered copy is meant to replace. */
export type Original = ValuesOf<typeof fields>;

export const originalField = field.record(fields);
