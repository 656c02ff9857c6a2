import { gql } from '../graphql-client.ts';
import { password } from './people.ts';

/** Logs in as one of the users in `people.ts`, and returns the token. */
export async function tokenOf(url: string, handle: string): Promise<string> {
  const document = 'mutation ($input: LoginInput!) { login(input: $input) { token userErrors { code } } }';
  const { login } = await gql(url, document, { input: { handle, password } });
  if (login.userErrors.length > 0) throw new Error(`${handle}: ${login.userErrors[0].code}`);
  return login.token;
}
