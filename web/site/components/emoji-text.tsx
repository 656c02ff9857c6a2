import { cachedUser } from '../model/users.ts';
import type { RemoteOrigin } from '../model/fragments.generated.ts';
import type { UserName } from '../model/types.ts';
import './remote.css';

export interface TextProps {
  readonly text: string;
  /** The origin of the remote post, message or profile to which the text belongs. */
  readonly remote?: RemoteOrigin | null | undefined;
}

/** Replaces each `:shortcode:` with its custom emoji. The images are not animated, because nobody could pause them. */
export function EmojiText({ text, remote }: TextProps) {
  if (!remote?.emojis.length) return <>{text}</>;
  // The server accepts only letters, digits, "_" and "-" in a shortcode, so it needs no escaping.
  const urls = new Map(remote.emojis.map(({ shortcode, staticUrl }) => [`:${shortcode}:`, staticUrl]));
  const parts = text.split(new RegExp(`(${[...urls.keys()].join('|')})`));
  return (
    <>
      {parts.map((part, at) =>
        urls.has(part) ? <img key={at} class="custom-emoji" src={urls.get(part)} alt={part} title={part} loading="lazy" /> : part,
      )}
    </>
  );
}

export function DisplayName({ of: { handle, name } }: { readonly of: UserName }) {
  return (
    <bdi>
      <EmojiText text={name} remote={cachedUser(handle).value?.remote} />
    </bdi>
  );
}
