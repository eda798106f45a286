/** Splits the output of mysqldump into statements, as the mysql client does. Pure. */

/** A version comment, which begins with an exclamation mark, is code. */
const opening = /['"`#]|--(?=\s|$)|\/\*(?!!)/g;

const closing: Record<string, RegExp> = { "'": /\\.|'/gs, '"': /\\.|"/gs, '`': /`/g, '/*': /\*\//g };
const closingWithoutEscapes: Record<string, RegExp> = { ...closing, "'": /'/g, '"': /"/g };

/** The quote or comment that is open at the end of the line, given the one at its start. */
function openAfter(line: string, before: string | undefined, hasEscapes: boolean): string | undefined {
  const ends = hasEscapes ? closing : closingWithoutEscapes;
  let open = before;
  for (let at = 0; ;) {
    const pattern = open === undefined ? opening : ends[open];
    if (!pattern) return open;
    pattern.lastIndex = at;
    const [found] = pattern.exec(line) ?? [];
    if (found === undefined) return open;
    at = pattern.lastIndex;
    if (open === undefined) open = found;
    else if (!found.startsWith('\\')) open = undefined;
  }
}

async function* linesOf(blocks: AsyncIterable<Buffer>): AsyncGenerator<string> {
  let rest = '';
  for await (const block of blocks) {
    const [first, ...others] = block.toString('latin1').split('\n');
    rest += first;
    for (const line of others) {
      yield rest;
      rest = line;
    }
  }
  if (rest !== '') yield rest;
}

/** A statement with its delimiter, or a line between statements. */
export interface Piece {
  text: string;
  statement?: string;
}

/** Each character is a byte, because a stored program is dumped in its own character set. */
export async function* piecesOf(blocks: AsyncIterable<Buffer>): AsyncGenerator<Piece> {
  let [statement, delimiter, hasEscapes] = ['', ';', true];
  let open: string | undefined;
  for await (const line of linesOf(blocks)) {
    if (statement === '' && /^(--|\s*$|DELIMITER )/.test(line)) {
      if (line.startsWith('DELIMITER ')) delimiter = line.slice('DELIMITER '.length).trim();
      yield { text: `${line}\n` };
      continue;
    }
    open = openAfter(line, open, hasEscapes);
    if (open !== undefined || !line.endsWith(delimiter)) {
      // These comments end with their line.
      if (open === '#' || open === '--') open = undefined;
      statement += `${line}\n`;
      continue;
    }
    statement += line.slice(0, -delimiter.length);
    if (statement.startsWith('/*!50003 SET sql_mode'))
      hasEscapes = !statement.includes('NO_BACKSLASH_ESCAPES');
    yield { text: `${statement}${delimiter}\n`, statement };
    statement = '';
  }
  if (statement !== '') throw new Error('the dump ends within a statement');
}

export async function* statementsIn(pieces: AsyncIterable<Piece>): AsyncGenerator<string> {
  for await (const { statement } of pieces) if (statement !== undefined) yield statement;
}
