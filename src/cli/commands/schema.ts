import { readSchemaText } from '../../api/graphql/schema-text.ts';
import type { CommandContext } from '../command.ts';
import type { Arguments, CommandSpec } from '../terminal/arguments.ts';

export const spec: CommandSpec = {
  name: 'schema',
  summary: 'Print the GraphQL schema, for the tools of client developers. A gateway gives the same at /graphql/schema.graphql.',
};

export async function run(_: Arguments, { terminal }: CommandContext): Promise<number> {
  terminal.print(readSchemaText().trimEnd());
  return 0;
}
