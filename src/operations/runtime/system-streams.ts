import type { SystemStreamPorts } from '../../network/model/settings/system-stream.ts';
import { openSystemStreams } from '../../network/system-streams.ts';
import type { Node } from '../../node/node.ts';
import { requireReadSide } from './operation.ts';
import { understoodBy } from '../../actors/cluster/members.ts';

/** @throws {OperationFailed} on a node without read models. */
export function systemStreamsOf(node: Node): SystemStreamPorts {
  return openSystemStreams({ ...node, ...requireReadSide(node) }, { understands: understoodBy(node.membership) });
}
