import { findExample } from '../code-blocks.ts';
import { readPage } from '../page-links.ts';

/** The commands of a page of the manual, ready to run on a test machine. */
export function commandsOf(path: string) {
  const page = readPage(path);
  // The machine's user is root, and its backup is from today.
  const adapt = (commands: string): string => commands.replaceAll('sudo ', '').replaceAll('2026-01-31', '$(date +%F)');
  return {
    /** Returns the code block that contains `text`. */
    block: (text: string): string => adapt(findExample(page, text).command),
    /** Returns `command`, if a sentence of the page shows it. */
    quoted(command: string): string {
      if (!page.includes(`\`${command}\``)) throw new Error(`${path} does not show the command "${command}".`);
      return adapt(command);
    },
  };
}
