import { readSchemaText } from '../../api/graphql/schema-text.ts';
import { narrowEnvironment, readConfig } from '../../config/config.ts';
import { loadExtension } from '../../network/extension/module/load.ts';
import type { CommandContext } from '../command.ts';
import type { Arguments, CommandSpec } from '../terminal/arguments.ts';

export const spec: CommandSpec = {
  name: 'schema',
  summary: 'Print the GraphQL schema, for example for a code generator. A gateway also serves it at /graphql/schema.graphql.',
  settings: ['extension'],
  notes: ['With --extension, the command validates the module and includes its types and fields.'],
};

export async function run({ flags }: Arguments, { terminal }: CommandContext): Promise<number> {
  const { extension: path } = readConfig(flags, narrowEnvironment(['extension']).environment);
  const extension = path === undefined ? undefined : await loadExtension(path);
  terminal.print(readSchemaText(extension).trimEnd());
  return 0;
}
