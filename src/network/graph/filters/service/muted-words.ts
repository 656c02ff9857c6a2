import { sendCommand, viewerOf } from '../../../../gateway/context.ts';
import type { CommandResult } from '../../../../gateway/context.ts';
import type { Context } from '../../../model/context.ts';
import { checkStorable } from '../../../model/storable.ts';
import { payloadOf, refused } from '../../../model/payloads.ts';
import type { Payload } from '../../../model/graphql/payload.ts';
import { termOf } from '../../relationships/mute-duration.ts';
import { actsAsMutedWord, isActive } from '../filter.ts';
import { parseMutedWord } from '../parse-word.ts';
import { patternOf } from '../patterns.ts';
import { findRules } from '../queries.ts';

export interface WordInput {
  readonly word: string;
  readonly seconds?: number | null;
  readonly commandId?: string | null;
}

export async function changeMutedWord(context: Context, type: 'MuteWord' | 'UnmuteWord', input: WordInput): Promise<Payload> {
  viewerOf(context);
  checkStorable(input.word, 'word');
  const valid = parseMutedWord(input.word);
  if (typeof valid === 'string') return refused(valid, 'input', 'word');
  const command = { type, word: valid.word, ...termOf(input.seconds, context.services.clock) };
  const rejected = type === 'UnmuteWord' ? await removeFromFilters(context, valid.word) : undefined;
  return payloadOf(rejected ?? (await sendCommand(context, command, input.commandId)), 'word');
}

/** Removes the keywords that `effectiveMutedWords` presents as this word, which would otherwise stay muted. Returns a rejection, if there is one. */
async function removeFromFilters(context: Context, word: string): Promise<CommandResult | undefined> {
  const { database, clock } = context.services;
  const pattern = patternOf(word);
  for (const filter of (await findRules(database, viewerOf(context))).filters) {
    const removedKeywordIds = filter.keywords
      .filter((each) => each.pattern === pattern && actsAsMutedWord(filter, each))
      .map(({ id }) => id);
    if (removedKeywordIds.length === 0 || !isActive(filter, clock.now())) continue;
    const update = { filterId: filter.id, settings: null, savedKeywords: [], removedKeywordIds, inputHash: '' };
    const result = await sendCommand(context, { type: 'UpdateFilter', ...update }, null);
    if (!result.accepted && result.rejection !== 'filter-not-found') return result;
  }
  return undefined;
}
