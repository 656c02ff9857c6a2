import type { Post } from '../../model/fragments.generated.ts';
import './card.css';

interface LinkCardProps {
  readonly preview: NonNullable<Post['linkPreview']>;
  readonly showsImage: boolean;
}

/** Shows the link's host rather than the site's name, which any page can claim. */
export function LinkCard({ preview: { url, title, description, image }, showsImage }: LinkCardProps) {
  const shown = showsImage ? image : null;
  const isWide = shown !== null && shown.width >= 400 && shown.width >= 1.3 * shown.height;
  return (
    <a class={isWide ? 'link-card wide' : 'link-card'} href={url} target="_blank" rel="noopener noreferrer nofollow ugc">
      {shown && <img src={shown.previewUrl} alt="" loading="lazy" />}
      <div dir="auto">
        <small translate={false}>
          <bdi>{new URL(url).host.replace(/^www\./, '')}</bdi>
        </small>
        <b>{title}</b>
        {description && <span dir="auto">{description}</span>}
      </div>
    </a>
  );
}
