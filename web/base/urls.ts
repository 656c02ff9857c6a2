// Every address of the site comes from here, since the gateway may stand below a path of a proxy.

/** Where the site begins. It is read once: `document.baseURI` changes when the address of the page does. */
export const home = new URL('.', document.baseURI);

export const apiUrl = new URL('graphql', home).href;
export const liveUrl = apiUrl.replace(/^http/, 'ws');

/** The address of a path of the site, such as `/@ada`. */
export function to(path: string): string {
  return home.pathname + path.slice(1);
}

/** The path within the site; undefined for an address elsewhere. */
export function pathOf(address: URL): string | undefined {
  if (address.origin !== home.origin || !address.pathname.startsWith(home.pathname)) return undefined;
  return `/${address.pathname.slice(home.pathname.length)}${address.search}`;
}
