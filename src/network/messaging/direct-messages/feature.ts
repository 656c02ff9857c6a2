import type { Feature } from '../../model/feature.ts';
import { messageCommands } from './commands.ts';
import { directMessageErrors } from './errors.ts';
import { messageEvents, type MessageId } from './events.ts';
import { conversationMarksTable, unrecordedMarksIndex } from './state-tables.ts';
import { messageTables } from './tables.ts';
import type { MessageWatchers } from './watchers.ts';
import { clampPositions } from '../../model/declarations/recovery.ts';

export const directMessagesFeature: Feature<'directMessages'> = {
  events: messageEvents,
  hidesEvents: true,
  commands: [messageCommands],
  errors: directMessageErrors,
  tables: messageTables,
  state: {
    migrations: [conversationMarksTable, unrecordedMarksIndex],
    tables: [
      {
        name: 'starling.conversation_marks',
        description: 'read markers of conversations',
        notInLogBecause: 'the log should not record when people read',
        backup: 'all',
        onRecovery: clampPositions('read', 'shown', 'archived'),
        onAccountDeletion: { deleteBy: 'user_id' },
        expiry: 'never',
        onErasure: { skipBecause: 'it contains only ids and positions' },
        dependsOnPositions: true,
      },
    ],
  },
  resolvers: () => import('./resolvers.ts'),
  export: () => import('./export.ts'),
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    directMessages: { events: typeof messageEvents; commands: [typeof messageCommands]; errors: typeof directMessageErrors };
  }
  interface CreatedIds {
    readonly messageId?: MessageId;
  }
}

declare module '../../model/context.ts' {
  interface NetworkServices {
    readonly messageWatchers: MessageWatchers;
  }
}
