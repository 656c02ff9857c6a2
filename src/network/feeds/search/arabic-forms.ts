// Arabic attaches its article, conjunctions and prepositions to a word. PostgreSQL's stemmer needs the letters that `fold` merges, so this
// lists the affixes itself. Plurals that change the inside of a word are not found.

/** "The", alone and after "and", "so", "with", "like" and "for". */
const articles = ['ال', 'وال', 'فال', 'بال', 'كال', 'لل', 'وبال', 'ولل'];
/** "And", "with" and "for". Many words begin with these letters, so they are never removed. */
const particles = ['و', 'ب', 'ل'];
/** The feminine singular, and the regular plurals. */
const endings = ['ه', 'ات', 'ون', 'ين'];

/** With an affix other than the article, a shorter word is often a different one. */
const stemLengthMin = 3;

/** `word` must be folded. Returns nothing for a word in another script. */
export function arabicFormsOf(word: string): string[] {
  if (!/^\p{Script=Arabic}{2,}$/u.test(word)) return [];
  const article = articles.find((each) => word.startsWith(each) && word.length - each.length >= stemLengthMin);
  // What looks like the article can be a part of the word.
  return (article ? [word, word.slice(article.length)] : [word]).flatMap((bare) => {
    if (bare.length < stemLengthMin) return articles.map((prefix) => prefix + bare);
    const ending = endings.find((each) => bare.endsWith(each) && bare.length - each.length >= stemLengthMin) ?? '';
    const stem = bare.slice(0, bare.length - ending.length);
    // "For the" absorbs an initial lam.
    return ['', ...articles, ...particles].flatMap((prefix) =>
      ['', ...endings].map((suffix) => (prefix + stem + suffix).replace('للل', 'لل')),
    );
  });
}
