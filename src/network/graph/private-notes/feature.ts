import type { Feature } from '../../model/feature.ts';
import { privateNoteCommands } from './commands.ts';
import { privateNoteErrors } from './errors.ts';
import { privateNoteEvents } from './events.ts';
import { privateNotes } from './table.ts';

export const privateNotesFeature: Feature<'privateNotes'> = {
  events: privateNoteEvents,
  commands: [privateNoteCommands],
  errors: privateNoteErrors,
  tables: [privateNotes],
  resolvers: () => import('./resolvers.ts'),
  export: () => import('./export.ts'),
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    privateNotes: { events: typeof privateNoteEvents; commands: [typeof privateNoteCommands]; errors: typeof privateNoteErrors };
  }
}
