import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { t } from '../../base/texts.ts';
import { RichText } from './rich-text.tsx';

/** What somebody wrote. Of very many lines only the first are shown, with a button for the others. */
export function LongText({ text, language }: { readonly text: string; readonly language?: string | null }) {
  const shown = useRef<HTMLParagraphElement>(null);
  const [isOpen, setOpen] = useState(false);
  /** Undefined until it is measured. */
  const [isLong, setLong] = useState<boolean>();
  useLayoutEffect(() => {
    const { current } = shown;
    if (current) setLong(current.scrollHeight > current.clientHeight);
  }, []);
  const height = isLong === undefined ? 'measured' : isLong && !isOpen ? 'folded' : '';
  return (
    <>
      <p ref={shown} class={`post-text ${height}`} dir="auto" lang={language ?? undefined}>
        <RichText text={text} />
      </p>
      {isLong && (
        <button type="button" class="button small" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
          {isOpen ? t('common.showLess') : t('common.showMore')}
        </button>
      )}
    </>
  );
}
