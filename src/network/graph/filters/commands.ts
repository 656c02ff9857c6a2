import { hash } from 'node:crypto';
import { accept, parseString, reject, storableText, type EventHandlers, type CommandDefinition } from '../../../actors/decider.ts';
import { limits } from '../../../config/limits.ts';
import { toPattern } from './patterns.ts';
import { parseMuteTiming, type MuteTiming } from '../relationships/mute-term.ts';

interface MutedWordsState {
  /** The expiry time of each muted word, keyed by `hashWord`. Null means never. */
  mutedWords: Record<string, number | null> | null;
}

type WordCommand<Type> = { readonly type: Type; readonly word: string } & MuteTiming;

const rejections = ['too-many-muted-words'] as const;
type WordCommandDefinition<Type extends string> = CommandDefinition<WordCommand<Type>, MutedWordsState, (typeof rejections)[number]>;

/** Words are hashed, so that actor state and snapshots contain no user text. */
const hashWord = (word: string): string => hash('sha256', toPattern(word), 'base64url').slice(0, 16);

function defineWordCommand<const Type extends string>(
  type: Type,
  decide: WordCommandDefinition<Type>['decide'],
): WordCommandDefinition<Type> {
  return {
    type,
    format: 6,
    parse(body) {
      const [word, timing] = [parseString(body['word'], storableText), parseMuteTiming(body)];
      return word && timing ? { type, word, ...timing } : undefined;
    },
    fingerprintFields: ({ word, term }) => [word, term?.seconds ?? null],
    // These commands conflict even for different words, because they share the limit on muted words.
    conflictKey: () => undefined,
    decide,
  };
}

const muteWord = defineWordCommand('MuteWord', ({ word, term }, { mutedWords }) => {
  const [before, until] = [mutedWords?.[hashWord(word)], term?.until ?? null];
  if (before === undefined && Object.keys(mutedWords ?? {}).length >= limits.mutedWordsMax) return reject('too-many-muted-words');
  return before === until ? accept() : accept({ type: 'WordMuted', word, until });
});

const unmuteWord = defineWordCommand('UnmuteWord', ({ word, due }, { mutedWords }) => {
  const until = mutedWords?.[hashWord(word)];
  return until === undefined || (due !== undefined && due !== until) ? accept() : accept({ type: 'WordUnmuted', word });
});

const handlers: EventHandlers<MutedWordsState> = {
  WordMuted: (state, { word, until }) => ((state.mutedWords ??= {})[hashWord(word)] = until),
  WordUnmuted: (state, { word }) => delete state.mutedWords?.[hashWord(word)],
};

export const wordMuteCommands = {
  initial: { mutedWords: null } as MutedWordsState,
  rejections,
  commands: [{ ...muteWord, rateLimit: 'own-counter' }, unmuteWord],
  handlers,
} as const;
