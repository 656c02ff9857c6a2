import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { appealDeadline } from '../decisions/appeal-period.ts';
import { findRecordEvidence, listRecordProfiles } from '../evidence/service.ts';
import { countsAsStrike, isAppealable, isUncontestedStrike, type RecordEntry } from './entry.ts';

declare module '../../model/graphql/sources.ts' {
  interface Sources {
    RecordEntry: RecordEntry;
  }
}

export const resolvers = {
  RecordEntry: {
    post: (entry, _, context) => findRecordEvidence(context, entry),
    profiles: (entry, _, context) => listRecordProfiles(context, entry),
    isStrike: countsAsStrike,
    appealable: (entry, _, { services }) => isAppealable(entry, services.clock.now()),
    appealDeadline: (entry) => (isUncontestedStrike(entry) ? appealDeadline(entry) : null),
  },
} satisfies Resolvers;
