// Separate from fold.ts, which the web client does not need on its first load.

/** In Ukrainian and Belarusian, an apostrophe is part of the word. Keyboards produce different characters for it. */
export const cyrillicApostrophe = String.raw`['\u2019](?<=\p{Script=Cyrillic}.)(?=\p{Script=Cyrillic})`;
