// Kills Starling just before it decides the Nth command of a type: node --import 'kill-at-command.js?type=TYPE&count=N' bin/starling.js …
// It patches and runs the unbundled modules.
import { decider } from '../../dist/network/commands.js';

const { searchParams } = new URL(import.meta.url);
const { decide } = decider;
let left = Number(searchParams.get('count'));

decider.decide = (command, state) => {
  if (command.type === searchParams.get('type') && --left === 0) process.kill(process.pid, 'SIGKILL');
  return decide(command, state);
};

await import('../../dist/main.js');
// Block forever, so that the bundle never runs. The program exits the process itself.
await new Promise(() => undefined);
