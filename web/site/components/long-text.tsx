import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { t } from '../../base/texts.ts';

/** Shows a user's text, collapsed behind a "Show more" button if it has many lines. */
export function LongText({ language, children }: { readonly language?: string | null; readonly children: ComponentChildren }) {
  const paragraph = useRef<HTMLParagraphElement>(null);
  const [isOpen, setOpen] = useState(false);
  /** Undefined until it is measured. */
  const [isLong, setLong] = useState<boolean>();
  useLayoutEffect(() => {
    const { current } = paragraph;
    if (current) setLong(current.scrollHeight > current.clientHeight);
  }, []);
  const height = isLong === undefined ? 'measured' : isLong && !isOpen ? 'folded' : '';
  return (
    <>
      <p ref={paragraph} class={`post-text ${height}`} dir="auto" lang={language ?? undefined}>
        {children}
      </p>
      {isLong && (
        <button type="button" class="button small" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
          {isOpen ? t('common.showLess') : t('common.showMore')}
        </button>
      )}
    </>
  );
}
