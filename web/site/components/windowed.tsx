import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';

/** The measured height of each section, so that Back restores a page at its previous length. */
const heights = new Map<string, number>();

/** Sections within this many screen heights of the viewport are rendered. */
const nearScreens = 1.5;

/** A section of a virtualized list. Far from the viewport, it is replaced by a spacer to keep the DOM small. */
export function Windowed({ name, children }: { readonly name: string; readonly children: () => ComponentChildren }) {
  const part = useRef<HTMLDivElement>(null);
  const [isNear, setNear] = useState(() => !heights.has(name));
  useLayoutEffect(() => {
    const { current } = part;
    if (!current) return;
    const observer = new IntersectionObserver(
      (changes) => {
        const { isIntersecting, boundingClientRect } = changes.at(-1)!;
        const hasFocus = current.contains(document.activeElement);
        if (!isIntersecting && boundingClientRect.height > 0) heights.set(name, boundingClientRect.height);
        setNear(isIntersecting || hasFocus);
      },
      { rootMargin: `${nearScreens * 100}% 0px` },
    );
    observer.observe(current);
    return () => {
      if (current.childElementCount > 0) heights.set(name, current.offsetHeight);
      observer.disconnect();
    };
  }, [name]);
  return (
    <div ref={part} style={isNear ? {} : { height: `${heights.get(name) ?? 0}px` }}>
      {isNear && children()}
    </div>
  );
}
