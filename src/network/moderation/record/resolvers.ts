import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { findRecordEvidence } from '../evidence/service.ts';
import { isAppealable } from './entry.ts';
import type { RecordEntry } from './entry.ts';

declare module '../../model/graphql/sources.ts' {
  interface Sources {
    RecordEntry: RecordEntry;
  }
}

export const resolvers = {
  RecordEntry: {
    post: (entry, _, context) => findRecordEvidence(context, entry),
    appealable: isAppealable,
  },
} satisfies Resolvers;
