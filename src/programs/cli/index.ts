/**
 * The entry points of `leto-cluster` and `leto`. Each is imported lazily, so that neither loads the other's
 * dependencies.
 */

/** Runs `leto-cluster` with `process.argv`; sets the exit code. */
export async function runLetoCluster(argv: readonly string[]): Promise<void> {
  // Otherwise React loads its development build, which is slower and keeps a record of every frame.
  process.env.NODE_ENV = 'production';
  // With DEV=true, ink tries to load React's developer tools and fails.
  delete process.env.DEV;
  const { main } = await import('./cluster/main.ts').catch(explainMissing('leto-cluster'));
  await main(argv);
}

/** Runs `leto` with `process.argv`; sets the exit code. */
export async function runLeto(argv: readonly string[]): Promise<void> {
  const { leto } = await import('./leto/main.ts').catch(explainMissing('leto'));
  await leto(argv);
}

/** An unpacked tarball is built, but lacks its dependencies until the user installs them. */
function explainMissing(program: string): (error: NodeJS.ErrnoException) => never {
  return (error) => {
    const [, name] = /^Cannot find package '(.+?)'/.exec(error.message) ?? [];
    if (name === undefined) throw error;
    const advice = 'run "npm install" in the folder of leto-cluster';
    process.stderr.write(`${program}: the package ${name} is missing; ${advice}\n`);
    process.exit(1);
  };
}
