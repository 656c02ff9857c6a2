/** Waits for a slow reader. Returns false if the reader has closed the pipe, as `head` does. */
export function writeLines(lines: readonly string[]): Promise<boolean> {
  return new Promise((resolve, reject) => {
    process.stdout.write(lines.map((line) => `${line}\n`).join(''), (error?: NodeJS.ErrnoException | null) => {
      if (error && error.code !== 'EPIPE' && error.code !== 'ECONNRESET') reject(error);
      else resolve(!error);
    });
  });
}
