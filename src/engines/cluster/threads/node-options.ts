/**
 * Chooses which of Node's options reach the threads of a cluster. By default a thread inherits all of them, but they
 * were meant for the host's code: a set-up file that starts a cluster would run again in each thread, and
 * `--input-type` forbids loading a file. V8's flags are not affected, because they apply to the whole process.
 */

/** The Node.js flags without a value that worker threads inherit from this process. */
const keptSwitch = anyOf([
  'preserve-symlinks(-main)?',
  'no-(warnings|deprecation)',
  'trace-(warnings|deprecation)',
  '(experimental-)?permission',
  'allow-(addons|child-process|net|worker)',
  'tls-(min|max)-v1\\.\\d',
  '(cpu|heap)-prof',
]);
const keptWithValue = anyOf([
  'disable-warning',
  'redirect-warnings',
  'allow-fs-(read|write)',
  'dns-result-order',
  '(cpu|heap)-prof-(dir|interval)',
  'diagnostic-dir',
]);
const preload = /^(-r|--require|--import|--(experimental-)?loader)$/;
/** Matches the loader scripts of Yarn Plug'n'Play. Threads must preload them too, or they find no packages. */
const plugAndPlayHook = /(^|[\\/])\.pnp(\.loader)?\.[cm]?js$/;

function anyOf(names: readonly string[]): RegExp {
  return new RegExp(`^--(${names.join('|')})$`);
}

export function threadOptions(
  execArgv: readonly string[] = process.execArgv,
  env: NodeJS.ProcessEnv = { ...process.env },
): { execArgv: string[]; env: Record<string, string> } {
  const { NODE_OPTIONS, ...others } = withoutWatchMode(env);
  return {
    execArgv: [
      ...keptOptions([...splitOptions(NODE_OPTIONS), ...execArgv]),
      ...splitOptions(env.LETO_THREAD_OPTIONS),
    ],
    env: others as Record<string, string>,
  };
}

/** Returns the `execArgv` and `env` for starting a child process. The `env` keeps our `NODE_OPTIONS`. */
export function processOptions(
  execArgv: readonly string[] = process.execArgv,
  env: NodeJS.ProcessEnv = { ...process.env },
): { execArgv: string[]; env: NodeJS.ProcessEnv } {
  const heapSizes = execArgv.filter((word) => /^--max[-_]\w+[-_]space[-_]size.*=/.test(word));
  return { execArgv: [...keptOptions(execArgv), ...heapSizes], env: withoutWatchMode(env) };
}

/** Removes the variable that makes a child under `node --watch` mix reports of loaded files into our messages. */
function withoutWatchMode(env: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
  const { WATCH_REPORT_DEPENDENCIES: _, ...others } = env;
  return others;
}

function keptOptions(words: readonly string[]): string[] {
  return words.flatMap((word, at) => {
    const [typed = '', value = words[at + 1]] = word.split(/=(.*)/s);
    const name = typed.replaceAll('_', '-');
    if (keptSwitch.test(name)) return [name];
    if (value === undefined) return [];
    const isKept = keptWithValue.test(name) || (preload.test(name) && plugAndPlayHook.test(value));
    return isKept ? [name, value] : [];
  });
}

/** Splits `NODE_OPTIONS` as Node does, at spaces outside double quotes. Backslash escapes work only in quotes. */
function splitOptions(text = ''): string[] {
  const words = text.match(/(?:[^ "]|"(?:\\.|[^"\\])*")+/g) ?? [];
  return words.map((word) =>
    word.replace(/"((?:\\.|[^"\\])*)"/g, (_, quoted: string) => quoted.replace(/\\(.)/g, '$1')),
  );
}
