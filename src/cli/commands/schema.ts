import { readSchemaText } from '../../api/graphql/schema-text.ts';
import type { CommandContext } from '../command.ts';
import type { Arguments, CommandSpec } from '../terminal/arguments.ts';

export const spec: CommandSpec = {
  name: 'schema',
  summary: 'Print the GraphQL schema, for example for a code generator. A gateway also serves it at /graphql/schema.graphql.',
};

export async function run(_: Arguments, { terminal }: CommandContext): Promise<number> {
  terminal.print(readSchemaText().trimEnd());
  return 0;
}
