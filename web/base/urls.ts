// Build all of the site's URLs here, because a proxy may serve the gateway under a path prefix.

/** The site's root URL. It is read once, because `document.baseURI` changes on navigation. */
export const rootUrl = new URL('.', document.baseURI);

export const apiUrl = new URL('graphql', rootUrl).href;

/** Returns the URL for a site path such as `/@ada`. */
export function siteUrl(path: string): string {
  return rootUrl.pathname + path.slice(1);
}

/** Returns the path within the site, or undefined for an external URL. */
export function toSitePath(url: URL): string | undefined {
  if (url.origin !== rootUrl.origin || !url.pathname.startsWith(rootUrl.pathname)) return undefined;
  return `/${url.pathname.slice(rootUrl.pathname.length)}${url.search}`;
}
