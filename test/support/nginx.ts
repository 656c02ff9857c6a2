import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { userInfo } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { endWithRunner } from './end-with-runner.ts';

export const isNginxMissing = spawnSync('nginx', ['-v']).error !== undefined;
export const nginxSkipNote = 'no "nginx" on PATH: Debian has it as nginx-light';

/** Runs nginx until the test ends, with its logs in `folder`. It may not be listening yet when this returns. */
export async function launchNginx(folder: string, sites: string): Promise<void> {
  const local = sites.replaceAll('/var/log/nginx/', '');
  const temporary = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map((kind) => `${kind}_temp_path ${kind};`).join(' ');
  const main = `daemon off; master_process off; user ${userInfo().username}; pid nginx.pid; error_log error.log; events {}`;
  await writeFile(join(folder, 'nginx.conf'), `${main} http { ${temporary} access_log starling.log;\n${local} }`);
  const nginx = spawn('nginx', ['-p', folder, '-c', 'nginx.conf', '-e', 'error.log'], { stdio: 'inherit' });
  endWithRunner(nginx);
  const ended = once(nginx, 'exit');
  onTestFinished(async () => {
    nginx.kill();
    await ended;
  });
}
