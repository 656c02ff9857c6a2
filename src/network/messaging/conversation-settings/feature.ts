import type { Feature } from '../../model/feature.ts';
import { conversationCommands } from './commands.ts';
import { conversationEvents } from './events.ts';
import { unrecordedConversations } from './unrecorded-rows.ts';
import { acceptedConversations, archivedConversations, mutedConversations } from './tables.ts';

/** Muted, archived and accepted conversations. Their GraphQL operations are in `direct-messages`. */
export const conversationSettingsFeature: Feature<'conversationSettings'> = {
  events: conversationEvents,
  hidesEvents: true,
  commands: [conversationCommands],
  tables: [mutedConversations, archivedConversations, acceptedConversations],
  unrecordedRows: [unrecordedConversations],
  export: { noneBecause: 'other networks cannot import these settings' },
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    conversationSettings: { events: typeof conversationEvents; commands: [typeof conversationCommands] };
  }
}
