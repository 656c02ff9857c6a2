const lengthMax = 40;

/** How a link is shown: without `https://`, and not longer than a line. */
export function shortLink(href: string): string {
  const bare = [...href.replace(/^https?:\/\/(?:www\.)?/i, '').replace(/\/$/, '')];
  return bare.length > lengthMax ? `${bare.slice(0, lengthMax - 2).join('')}…` : bare.join('');
}
