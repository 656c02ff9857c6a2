// Separate from fold.ts, which the site does not need on its first load.

/** In Ukrainian and Belarusian it is a part of the word, and keyboards have several. */
export const cyrillicApostrophe = String.raw`['\u2019](?<=\p{Script=Cyrillic}.)(?=\p{Script=Cyrillic})`;
