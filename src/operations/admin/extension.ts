import { requirement } from '../../network/extension/rule/requirement.ts';
import { dropExtensionTables } from '../../network/extension/tables/schemas.ts';
import { OperationFailed } from '../runtime/operation-failed.ts';
import { defineOperation, requireReadSide } from '../runtime/operation.ts';
import { systemStreamsOf } from '../runtime/system-streams.ts';

export const removeExtensionOperation = defineOperation('remove-extension', {}, async (node) => {
  const { membership } = node;
  const { database } = requireReadSide(node);
  // A node that has the module would recreate the tables, and go on applying the rule.
  const names = membership.members().flatMap(({ id, name = id, extension }) => (extension === undefined ? [] : [name]));
  if (names.length > 0)
    throw new OperationFailed(
      'EXTENSION_IN_USE',
      `the extension is running on ${names.join(', ')}: stop Starling there, or restart it without --extension`,
    );

  const droppedVersions = await dropExtensionTables(database);
  const { previous } = await requirement.change(systemStreamsOf(node), (name) =>
    name ? [{ type: 'RequiredExtensionChanged', name: null }] : [],
  );
  return { required: previous.value ?? null, droppedVersions };
});
