/** Splits pasted text into lines, and the lines of a spreadsheet or a Markdown table into columns. */

import Papa from 'papaparse';

export interface PastedLine {
  readonly text: string;
  /** The name, which may be blank, and then the cells. Null if the line is not a row of a grid. */
  readonly columns: readonly string[] | null;
}

/** The line below the header of a Markdown table. Anywhere else, one or two dashes are an empty log. */
export const underline =
  /(?<=^[^|]*\|.*\n)(?=.*[-=─═])(?=.*[|+┼╪╬])[ |+:=\u2500-\u257f-]+(?![^\n])/;
/** A line that only draws a border, or opens or closes a block of code or a list of lists. */
const border = /^ *(?:(?=.*(?:---|==|[─━═]))[ |+:=\u2500-\u257f-]+|(?:```|~~~).*|[[\]] *)$/gm;
const markdownMarks = /^[ \t]*[-•>] +(?=[\p{L}(*])|`|(?<!\d)\*+|\*+(?!\d)/gmu;
/** A first column with a name and terms shows that the line was typed, with a comma or a tab between its terms. */
const typedStart = /[:=]\s*\S|\[|\d +\d/;
/** A tab after a colon, in a list, or beside a semicolon that ends a log was typed too. Only a blank cell then shows a grid. */
const typedTab = /:\t[\d[-]|\[\d+\t|\t.*[\d\]-];|[\d\]-];.*\t[\d[-]/m;
const nameInGrid = /^(?!\(?(?:empty|none)\b|t\d+$).*\p{L}/iu;

export function pastedLines(pasted: string): PastedLine[] {
  const plain = pasted.replace(underline, '').replace(border, '').replace(markdownMarks, '');
  const isGrid = !typedTab.test(plain) || /\||\d\t\t+\d|:\t\t+\d/.test(plain);
  const text = isGrid ? plain : plain.replaceAll('\t', ' ');
  const delimiter = delimiterOf(text);
  const parse = (fastMode: boolean) => Papa.parse<string[]>(text, { delimiter, fastMode });
  // Quotes that do not enclose a cell are mere text, and the fast mode keeps them.
  const { data } = parse(parse(false).errors.length > 0);
  const records = data.map((fields) => fields.map((field) => field.trim()));
  const isTyped = (fields: string[]) => typedStart.test(fields.find(Boolean) ?? '');
  const rows = records.filter((fields) => fields.filter(Boolean).length > 1 && !isTyped(fields));
  const outer = rows.length > 0 ? rows : records.filter((fields) => fields.some(Boolean));
  const margin = Math.min(...outer.map((fields) => fields.findIndex(Boolean)));
  // Below a heading or a blank corner, the names may be numbers.
  const hasNames = rows.some(
    ({ [margin]: first, [margin + 1]: second = '' }) =>
      // T1 is a term, unless the terms beside it are plain numbers.
      !first || nameInGrid.test(first) || (/^t\d/i.test(first) && /^[\d[]/.test(second)),
  );
  return records.flatMap((fields) => {
    const [cells, filled] = [fields.slice(margin), fields.filter(Boolean)];
    // A cell that is alone in its line is a title, unless it stands where a name or a term belongs.
    const fits = (hasNames && cells[0]) || !nameInGrid.test(filled.join(''));
    if (rows.includes(fields) || (fits && cells.length > 1 && !isTyped(fields)))
      return { text: filled.join(' '), columns: hasNames ? cells : ['', ...cells] };
    const line = filled.length > 1 ? fields.join(delimiter) : filled[0];
    return line ? { text: line, columns: null } : [];
  });
}

/** On a single line, semicolons separate the rows. Commas need a grid only for quotes, empty cells or a heading. */
function delimiterOf(text: string): string {
  const linesWithSemicolon = text.match(/^.*; *(?:["\d;-]|$)/gm)?.length ?? 0;
  if (/[|\t]/.test(text)) return text.includes('|') ? '|' : '\t';
  if (linesWithSemicolon > 1 && /; *["\d;]/.test(text)) return ';';
  return /^(?:node|server|replica|peer|name|),|,,|",|,"/im.test(text) ? ',' : '\t';
}
