import { signal } from '@preact/signals';

const metaContent = (selector: string) => document.querySelector<HTMLMetaElement>(`meta[${selector}]`)?.content;

/** The gateway embeds the name and description in each page, so that they are available without a request. */
export const identity = signal({
  name: metaContent('property="og:site_name"') ?? 'Starling',
  description: metaContent('name="site-description"') ?? '',
});

/** Whether only logged-in users can read the site. */
export const isMembersOnly = signal(metaContent('name="members-only"') !== undefined);
/** Whether every member can invite people. */
export const isSmallCommunity = signal(metaContent('name="small-community"') !== undefined);
/** The most graphemes in a post. */
export const postLength = signal(Number(metaContent('name="post-length"') ?? 500));
/** The emoji that a like can have, starting with the heart. */
export const reactionEmojis = signal<readonly string[]>(metaContent('name="reaction-emojis"')?.split(' ') ?? []);
/** The most files in a post. */
export const mediaPerPost = signal(Number(metaContent('name="media-per-post"') ?? 4));
/** The logo, which may be wide. Null if the site has none of its own. */
export const logoUrl = signal(imageUrl('logo'));
/** Null if the site has no cover picture. */
export const coverUrl = signal(imageUrl('cover'));

export const site = {
  /** With `--backend-only`, visitors can only log in. */
  isBackendOnly: metaContent('name="backend-only"') !== undefined,
  /** False if `--internet-access` rules Web Push out. */
  sendsPush: metaContent('name="sends-push"') !== undefined,
  /** The host in the addresses of local users. Undefined without `--federation`. */
  federationHost: metaContent('name="federation-host"'),
  /** Making a site members-only pauses federation. */
  get federates(): boolean {
    return site.federationHost !== undefined && !isMembersOnly.value;
  },
  get name(): string {
    return identity.value.name;
  },
  get coverUrl(): string | null {
    return coverUrl.value;
  },
};

function imageUrl(name: string): string | null {
  const path = metaContent(`name="${name}"`);
  return path ? new URL(path, document.baseURI).href : null;
}
