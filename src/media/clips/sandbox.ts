// Linux lets a process give up access without any privileges: Landlock restricts its files, and seccomp its system calls. Both work in
// containers and under systemd, where user namespaces are usually forbidden. Node.js cannot make the necessary system calls, so a few
// lines of Perl make them and then become the program. Perl is part of every Debian and Ubuntu system, including the slim images.

/** From strongest to weakest. */
export const sandboxes = ['landlock+seccomp', 'seccomp', 'none'] as const;
export type Sandbox = (typeof sandboxes)[number];

/** The files must exist, because the program cannot create any. */
export interface FileAccess {
  readonly execute: readonly string[];
  readonly read: readonly string[];
  readonly write: readonly string[];
}

/** The numbers of system calls on x86-64 and ARM64. */
const prctl = [157, 167];
const close = [3, 57];
const clone = [56, 220];
const deniedCalls = {
  socket: [41, 198],
  socketpair: [53, 199],
  fork: [57],
  vfork: [58],
  unshare: [272, 97],
  kill: [62, 129],
  tkill: [200, 130],
  tgkill: [234, 131],
  rt_sigqueueinfo: [129, 138],
  rt_tgsigqueueinfo: [297, 240],
  ptrace: [101, 117],
  process_vm_readv: [310, 270],
  process_vm_writev: [311, 271],
  shmat: [30, 196],
  shmctl: [31, 195],
  // Landlock does not cover these, or only in recent kernels.
  truncate: [76, 45],
  chmod: [90],
  fchmodat: [268, 53],
};
/** Later calls, such as `io_uring_setup` and `clone3`, could bypass the rules. C libraries fall back to older ones. */
const firstRecentCall = 424;
const auditArchitectures = [0xc0_00_00_3e, 0xc0_00_00_b7];

/** Landlock's access rights. Writing includes reading and truncating. */
const rights = { execute: 0b101, read: 0b100, write: 0b110 | (1 << 14) };

/** It first closes inherited files, which no rule restricts. LMDB leaves the event log open for writing in every child process. */
const launcher = `
  my ($prctl, $close, $filter, $count) = splice @ARGV, 0, 4;
  my @open = do { my $folder; opendir($folder, '/proc/self/fd') ? readdir $folder : 3 .. 65535 };
  syscall($close + 0, $_ + 0) for grep { $_ > 2 } @open;
  syscall($prctl + 0, 1, 9, 0, 0, 0) == 0 or die "PR_SET_PDEATHSIG: $!";
  syscall($prctl + 0, 38, 1, 0, 0, 0) == 0 or die "PR_SET_NO_NEW_PRIVS: $!";
  if ($count) {
    my $abi = syscall(444, 0, 0, 1);
    my $all = (1 << ($abi >= 3 ? 15 : 13)) - 1;
    (my $ruleset = syscall(444, my $handled = pack('Q', $all), 8, 0)) >= 0 or die "landlock_create_ruleset: $!";
    for (splice @ARGV, 0, $count) {
      my ($rights, $path) = split /:/, $_, 2;
      open(my $file, '<', $path) or next;
      syscall(445, $ruleset, 1, my $rule = pack('Ql', $all & $rights, fileno $file), 0) == 0 or die "landlock_add_rule: $!";
    }
    syscall(446, $ruleset, 0) == 0 or die "landlock_restrict_self: $!";
  }
  $filter = pack 'H*', $filter;
  syscall($prctl + 0, 22, 2, my $program = pack('Sx6P', length($filter) / 8, $filter), 0, 0) == 0 or die "PR_SET_SECCOMP: $!";
  exec { $ARGV[0] } @ARGV or die "exec: $!";`;

const architecture = ['x64', 'arm64'].indexOf(process.arch);

/** The sandboxes that may work here. Only running a program shows whether one does. */
export const possibleSandboxes: readonly Sandbox[] = process.platform === 'linux' && architecture >= 0 ? sandboxes : ['none'];

/** Returns the words to put before a command. If the sandbox cannot be set up, the command does not run. */
export function sandboxPrefix(sandbox: Sandbox, access: FileAccess): string[] {
  if (sandbox === 'none') return [];
  const kinds = sandbox === 'seccomp' ? [] : (['execute', 'read', 'write'] as const);
  const rules = kinds.flatMap((kind) => access[kind].map((path) => `${rights[kind]}:${path}`));
  const calls = [prctl, close].map((numbers) => String(numbers[architecture]));
  return ['/usr/bin/perl', '-e', launcher, ...calls, seccompFilter().toString('hex'), String(rules.length), ...rules];
}

/** A classic BPF program. See seccomp(2). */
function seccompFilter(): Buffer {
  const [load, ifEqual, ifAtLeast, ifBitSet, finish] = [0x20, 0x15, 0x35, 0x45, 0x06];
  const offsets = { call: 0, architecture: 4, firstArgument: 16 };
  const allow = instruction(finish, 0x7f_ff_00_00);
  const failWithEperm = instruction(finish, 0x5_00_01);
  const failWithEnosys = instruction(finish, 0x5_00_26);
  const cloneThread = 0x1_00_00;
  const when = (test: number, value: number, result: Buffer) => [instruction(test, value, 0, 1), result];
  const unless = (test: number, value: number, result: Buffer) => [instruction(test, value, 1, 0), result];
  const denied = Object.values(deniedCalls).flatMap((numbers) => numbers[architecture] ?? []);
  return Buffer.concat([
    instruction(load, offsets.architecture),
    ...unless(ifEqual, auditArchitectures[architecture]!, failWithEnosys),
    instruction(load, offsets.call),
    ...when(ifAtLeast, firstRecentCall, failWithEnosys),
    ...denied.flatMap((call) => when(ifEqual, call, failWithEperm)),
    ...unless(ifEqual, clone[architecture]!, allow),
    instruction(load, offsets.firstArgument),
    ...when(ifBitSet, cloneThread, allow),
    failWithEperm,
  ]);
}

function instruction(code: number, value: number, skipIfTrue = 0, skipIfFalse = 0): Buffer {
  const bytes = Buffer.from([code, 0, skipIfTrue, skipIfFalse, 0, 0, 0, 0]);
  bytes.writeUInt32LE(value, 4);
  return bytes;
}
