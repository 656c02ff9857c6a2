import shortcodes from 'emojibase-data/en/shortcodes/github.json';

const all = Object.entries<string | string[]>(shortcodes).map(([hexcode, names]) => ({
  emoji: hexcodeToEmoji(hexcode),
  names: [names].flat(),
}));

/** Finds shortcodes with a word that starts with `typed`. Matches on the first word rank first, then shorter names. */
export function findEmoji(typed: string): { readonly emoji: string; readonly name: string }[] {
  const start = typed.toLowerCase();
  const byRelevance = (one: string, other: string) =>
    Number(other.startsWith(start)) - Number(one.startsWith(start)) || one.length - other.length;
  return all
    .flatMap(({ emoji, names }) => {
      const [name] = names.filter((each) => `_${each}`.includes(`_${start}`)).toSorted(byRelevance);
      return name === undefined ? [] : { emoji, name };
    })
    .toSorted((one, other) => byRelevance(one.name, other.name));
}

/** Old symbols such as the heart are drawn as text unless a variation selector follows. */
function hexcodeToEmoji(hexcode: string): string {
  const emoji = String.fromCodePoint(...hexcode.split('-').map((digits) => Number.parseInt(digits, 16)));
  return /^\P{Emoji_Presentation}$/u.test(emoji) ? `${emoji}\ufe0f` : emoji;
}
