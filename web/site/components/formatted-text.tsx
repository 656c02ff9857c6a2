import type { TextPart } from '../../../src/text/text-parts.ts';
import { siteUrl } from '../../base/urls.ts';
import { shortLink } from './short-link.ts';
import { isRemoteHandle, textPartsWithAddresses } from '../../../src/text/addresses.ts';
import { site } from '../../base/site.ts';
import { EmojiText, type TextProps } from './emoji-text.tsx';

const partsOf = (text: string): TextPart[] => textPartsWithAddresses(text, () => true);

interface FormattedTextProps extends TextProps {
  /** Decides whom the mention at an offset of the text leads to. Undefined means nobody. */
  readonly mentioned: (handle: string, start: number) => string | undefined;
}

/** Renders a user's text with links, mentions and hashtags. The text is never interpreted as HTML. */
export function FormattedText({ text, remote, mentioned }: FormattedTextProps) {
  let offset = 0;
  const render = (paragraph: string) =>
    partsOf(paragraph).map((part, index) => {
      const start = offset;
      offset += part.text.length;
      if (part.type !== 'mention') return <Part key={index} part={part} remote={remote} />;
      // The profile page offers to look up an unknown remote account.
      const handle = mentioned(part.handle, start) ?? (site.federates && isRemoteHandle(part.handle) ? part.handle : undefined);
      return <Mention key={index} text={handle && handle !== part.handle ? `@${handle}` : part.text} handle={handle} />;
    });
  const paragraphs = text.match(/[^\n]*\n|[^\n]+/g) ?? [];
  if (paragraphs.length < 2) return <>{render(text)}</>;
  return (
    <>
      {paragraphs.map((paragraph, index) => (
        <span key={index} class="paragraph" dir="auto">
          {render(paragraph)}
        </span>
      ))}
    </>
  );
}

/** Like `FormattedText` without links, for use inside a link. */
export function Excerpt({ text, remote }: TextProps) {
  return (
    <span dir="auto">
      {partsOf(text).map((part, index) =>
        part.type === 'text' ? <EmojiText key={index} text={part.text} remote={remote} /> : <bdi key={index}>{part.text}</bdi>,
      )}
    </span>
  );
}

// Each link sets its own direction. Otherwise Arabic text would display "@ada" as "ada@".
function Mention({ text, handle }: { readonly text: string; readonly handle: string | undefined }) {
  if (handle === undefined) return <bdi dir="ltr">{text}</bdi>;
  return (
    <a href={siteUrl(`/@${handle}`)} dir="ltr" translate={false}>
      {text}
    </a>
  );
}

function Part({ part, remote }: { readonly part: Exclude<TextPart, { type: 'mention' }> } & Pick<TextProps, 'remote'>) {
  switch (part.type) {
    case 'text':
      return <EmojiText text={part.text} remote={remote} />;
    case 'hashtag':
      return (
        <a href={siteUrl(`/tags/${encodeURIComponent(part.tag)}`)} dir="auto">
          {part.text}
        </a>
      );
    case 'link':
      return (
        <a href={part.href} target="_blank" rel="noopener noreferrer nofollow ugc" title={part.href} dir="ltr">
          {shortLink(part.href)}
        </a>
      );
  }
}
