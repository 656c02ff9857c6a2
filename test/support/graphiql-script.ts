/** Returns the path of GraphiQL's main script, without a leading slash. Its name contains a hash. */
export async function graphiqlScriptOf(url: string): Promise<string> {
  const page = await (await fetch(`${url}/graphiql`)).text();
  return /<script [^>]*src="\.\/([^"]+)"/.exec(page)![1]!;
}
