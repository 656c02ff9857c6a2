/** Where a local cluster reports on its processes and forwards their logs. */
export interface ClusterOutput {
  print(line: string): void;
  bold(text: string): string;
  dim(text: string): string;
}
