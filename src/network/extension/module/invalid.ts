import { ConfigError } from '../../../config/config.ts';

/** The extension cannot be used. The message names the file, the property if there is one, and the problem. */
export class InvalidExtension extends ConfigError {
  constructor(path: string, problem: string) {
    super(`extension ${path}: ${problem}`);
  }
}
