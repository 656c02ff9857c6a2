import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { appealDeadline } from '../decisions/appeal-period.ts';
import { findRecordEvidence, listRecordProfiles } from '../evidence/service.ts';
import { countsAsStrike, isAppealable, isUncontestedStrike, type RecordEntry } from './entry.ts';
import { isChannelId } from '../../model/values/channel.ts';
import type { Measure } from '../decisions/events.ts';

declare module '../../model/graphql/sources.ts' {
  interface Sources {
    RecordEntry: RecordEntry;
  }
}

export const resolvers = {
  RecordEntry: {
    userId: ({ userId }) => (isChannelId(userId) ? null : userId),
    post: (entry, _, context) => findRecordEvidence(context, entry),
    profiles: (entry, _, context) => listRecordProfiles(context, entry),
    measures: ({ userId, measures }) => (isChannelId(userId) ? [] : (measures as Measure[])),
    isStrike: countsAsStrike,
    appealable: (entry, _, { services }) => isAppealable(entry, services.clock.now()),
    appealDeadline: (entry) => (isUncontestedStrike(entry) && !entry.isFormerManager ? appealDeadline(entry) : null),
  },
} satisfies Resolvers;
