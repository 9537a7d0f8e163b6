/** Patterns for the parts of the terminal UI that many tests wait for. */

export const allServing = /accepts writes, (\d) of \1 nodes/;

/** Matches the line of key hints, which is replaced while a prompt is open. */
export const noPrompt = /\? help {2}q quit/;

/** Matches the arrow that marks the selected node, whether the node is drawn as a box or as a table row. */
export function selected(id: string): RegExp {
  return new RegExp(`▸${id} `);
}

/**
 * Matches the box that shows a node, such as n2, with this role or state. All boxes must be in one row, starting with
 * n1.
 */
export function card(id: string, role: string): RegExp {
  const cardsBefore = `([│┃╎][^│┃╎]+[│┃╎]){${Number(id.slice(1)) - 1}}`;
  return new RegExp(`[╭┏] ▸?${id} .*\\n${cardsBefore}[│┃╎] +${role} `);
}

/**
 * Matches the line that shows the last successful action as a `leto-cluster` command. `verb` is a pattern for the
 * subcommand and all its arguments.
 */
export function lastAction(verb: string): RegExp {
  return new RegExp(`last action: leto-cluster ${verb} ╯`);
}
