import { runCommandLine } from './cli/command-line.ts';

// The process begins and ends here. Each command loads its own modules, so `--help` answers at once.
void runCommandLine(process.argv.slice(2)).then((exitCode) => {
  // Output may still wait in a pipe. `exit` is needed because libraries may leave handles open, which keep a process alive.
  process.stdout.write('', () => process.stderr.write('', () => process.exit(exitCode)));
});
