import type { TextPart } from '../../../src/text/text-parts.ts';
import { siteUrl } from '../../base/urls.ts';
import { isUnknownHandle } from '../model/unknown-handles.ts';
import { shortLink } from './short-link.ts';
import { isRemoteHandle, textPartsWithAddresses } from '../../../src/text/addresses.ts';
import { site } from '../../base/site.ts';
import { EmojiText, type TextProps } from './emoji-text.tsx';

const partsOf = (text: string): TextPart[] => textPartsWithAddresses(text, () => true);

/** Renders a user's text with links, mentions and hashtags. The text is never interpreted as HTML. */
export function RichText({ text, remote }: TextProps) {
  const render = (paragraph: string) => partsOf(paragraph).map((part, index) => <Part key={index} part={part} remote={remote} />);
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

/** Like `RichText` without links, for use inside a link. */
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
function Part({ part, remote }: { readonly part: TextPart } & Pick<TextProps, 'remote'>) {
  switch (part.type) {
    case 'text':
      return <EmojiText text={part.text} remote={remote} />;
    case 'mention':
      // The profile page offers to look up an unknown remote account.
      if (!(site.federates && isRemoteHandle(part.handle)) && isUnknownHandle(part.handle)) return <bdi dir="ltr">{part.text}</bdi>;
      return (
        <a href={siteUrl(`/@${part.handle}`)} dir="ltr" translate={false}>
          {part.text}
        </a>
      );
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
