import type { SystemStreamPorts } from '../../network/model/settings/system-stream.ts';
import { openSystemStreams } from '../../network/system-streams.ts';
import type { Node } from '../../node/node.ts';
import { requireReadSide } from './operation.ts';

/** @throws {OperationFailed} on a node without read models. */
export function systemStreamsOf(node: Node): SystemStreamPorts {
  const understands = (generation: number): boolean => generation <= node.membership.supportedVersions().events;
  return openSystemStreams({ ...node, ...requireReadSide(node) }, { understands });
}
