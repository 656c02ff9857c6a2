import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';

/** Heights of parts that were seen, by their keys: going back finds a page as long as it was. */
const heights = new Map<string, number>();

/** Near: within this many screens. */
const nearScreens = 1.5;

/** A part of a long list. Far from what is seen, only its height remains, so that a page does not grow for ever. */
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
