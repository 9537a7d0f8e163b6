/** Patterns for the parts of the terminal UI that many tests wait for. */

export const allServing = /accepts writes, (\d) of \1 nodes/;

/** Matches the line of key hints, which is replaced while a prompt is open. */
export const noPrompt = /\? help {2}q quit/;

/** Matches the marker of the selected node, on its card or its row. */
export function selected(id: string): RegExp {
  return new RegExp(`▸${id} `);
}

/** Matches the card of a node, such as n2, with this role or state. The cards must be in one row, from n1 on. */
export function card(id: string, role: string): RegExp {
  const cardsBefore = `([│┃╎][^│┃╎]+[│┃╎]){${Number(id.slice(1)) - 1}}`;
  return new RegExp(`[╭┏] ▸?${id} .*\\n${cardsBefore}[│┃╎] +${role} `);
}

/** Matches the last action that has succeeded. `verb` is a pattern for the verb with all its arguments. */
export function lastAction(verb: string): RegExp {
  return new RegExp(`last action: leto-cluster ${verb} ╯`);
}
