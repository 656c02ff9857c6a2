const segmenter = new Intl.Segmenter('und', { granularity: 'grapheme' });

const windowLength = 256;

/** Node 20 copies the whole text for each segment, which takes quadratic time. So the text is segmented in short windows. */
export function* graphemesOf(text: string): Generator<{ readonly segment: string; readonly index: number }> {
  for (let [start, length] = [0, windowLength]; start < text.length;) {
    // Half of a surrogate pair would end the grapheme before it.
    const end = start + length + Number(text.codePointAt(start + length - 1)! > 0xffff);
    let done = 0;
    for (const { segment, index } of segmenter.segment(text.slice(start, end))) {
      // This grapheme may continue in the next window.
      if (start + index + segment.length === end && end < text.length) break;
      yield { segment, index: start + index };
      done = index + segment.length;
      if (done >= windowLength) break;
    }
    [start, length] = [start + done, done === 0 ? 2 * length : windowLength];
  }
}
