import { readConfig } from '../../src/config/config.ts';
import { createLogger } from '../../src/platform/logger.ts';
import { launchNode } from '../../src/node/launch.ts';
import { club } from './club.ts';

const [data = 'data-club', port = '8080'] = process.argv.slice(2);
const config = readConfig({ data, port }, {}, false);
const { node, stack } = await launchNode(async () => club, config, { roles: config.roles, logger: createLogger('warn') });
console.log(`The chess club is running at ${node.url}/graphql`);
for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => void stack.stop());
