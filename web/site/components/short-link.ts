const lengthMax = 40;

/** Shortens a URL for display by removing the scheme and truncating it. */
export function shortLink(href: string): string {
  const bare = [...href.replace(/^https?:\/\/(?:www\.)?/i, '').replace(/\/$/, '')];
  return bare.length > lengthMax ? `${bare.slice(0, lengthMax - 2).join('')}…` : bare.join('');
}
