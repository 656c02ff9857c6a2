import { type Position, positionParameter } from '../../../../events/position.ts';
import { sendCommand } from '../../../../gateway/send-command.ts';
import { asOneAction, viewerOf, type CommandResult } from '../../../../gateway/context.ts';
import type { Context } from '../../../model/context.ts';
import { waitForAtLeast, type AtLeast } from '../../../model/read-your-writes.ts';
import { fail, toResult, type Result } from '../../../model/result.ts';
import { recordKeyNow } from '../../../model/unrecorded-rows/record-keys.ts';
import { checkStorable } from '../../../model/values/storable.ts';
import { parseDuration } from '../../relationships/mute-duration.ts';
import { actsAsMutedWord, isActive } from '../filter.ts';
import { unrecordedWordGroups } from '../unrecorded-rows.ts';
import { parseMutedWord } from '../parse-word.ts';
import { toPattern } from '../patterns.ts';
import { findPatternPositions, findRules } from '../queries.ts';
import { effectiveMutedWords, type MutedWord } from '../rules.ts';

export interface WordInput {
  readonly word: string;
  readonly seconds?: number | null;
  readonly commandId?: string | null;
}

export const muteWord = (context: Context, input: WordInput): Promise<Result> => changeMutedWord(context, 'MuteWord', input);
export const unmuteWord = (context: Context, input: WordInput): Promise<Result> => changeMutedWord(context, 'UnmuteWord', input);

/** Newest first. */
export async function listMutedWords(context: Context, { atLeast }: AtLeast = {}): Promise<readonly MutedWord[]> {
  const viewerId = viewerOf(context);
  await waitForAtLeast(context, ['network'], atLeast);
  const { database, clock } = context.services;
  const rules = await findRules(database, viewerId);
  if (rules.filters.length === 0) return rules.words;
  const positions = await findPatternPositions(database, viewerId);
  const positionOf = ({ pattern }: MutedWord) => positions.get(pattern) ?? 0;
  return effectiveMutedWords(rules, clock.now()).toSorted((a, b) => positionOf(b) - positionOf(a));
}

async function changeMutedWord(context: Context, type: 'MuteWord' | 'UnmuteWord', input: WordInput): Promise<Result> {
  const viewerId = viewerOf(context);
  checkStorable(input.word, 'word');
  const valid = parseMutedWord(input.word);
  if (typeof valid === 'string') return fail(valid, 'word');
  const command = { type, word: valid.word, ...parseDuration(input.seconds, context.services.clock) };
  // Otherwise, the job that records unrecorded rows could copy the word into a filter after this change.
  await recordKeyNow(context.services, unrecordedWordGroups, viewerId);
  const action = asOneAction(context);
  const reply = await sendCommand(action, command, input.commandId);
  const last = type === 'UnmuteWord' && reply.accepted ? await removeFromFilters(action, valid.word, reply.position) : undefined;
  return toResult({ ...(last ?? reply), commandId: reply.commandId }, 'word');
}

/**
 * Removes the keywords that `effectiveMutedWords` presents as this word, which would otherwise stay muted. A retry has the original
 * `unmutedAt`, and so leaves a word alone that was added since. Returns the result of the last command, if there was one.
 */
async function removeFromFilters(context: Context, word: string, unmutedAt: Position): Promise<CommandResult | undefined> {
  const { database, clock } = context.services;
  const pattern = toPattern(word);
  const addedAt = (await findPatternPositions(database, viewerOf(context))).get(pattern);
  if (addedAt === undefined || addedAt > Number(positionParameter(unmutedAt))) return undefined;
  let last: CommandResult | undefined;
  for (const filter of (await findRules(database, viewerOf(context))).filters) {
    const removedKeywordIds = filter.keywords
      .filter((each) => each.pattern === pattern && actsAsMutedWord(filter, each))
      .map(({ id }) => id);
    if (removedKeywordIds.length === 0 || !isActive(filter, clock.now())) continue;
    const update = { filterId: filter.id, settings: null, savedKeywords: [], removedKeywordIds, inputHash: '' };
    const result = await sendCommand(context, { type: 'UpdateFilter', ...update }, null);
    if (result.accepted) last = result;
    else if (result.rejection !== 'filter-not-found') return result;
  }
  return last;
}
