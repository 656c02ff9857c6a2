import { gql } from '../graphql-client.ts';
import { password } from './people.ts';

/** A token of one of the people of `people.ts`. */
export async function tokenOf(url: string, handle: string): Promise<string> {
  const document = 'mutation ($input: LoginInput!) { login(input: $input) { token userErrors { code } } }';
  const { login } = await gql(url, document, { input: { handle, password } });
  if (login.userErrors.length > 0) throw new Error(`${handle}: ${login.userErrors[0].code}`);
  return login.token;
}
