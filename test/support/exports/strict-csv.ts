/** A strict RFC 4180 parser that also requires all records to have the same number of fields. */

/** @throws Error with the position of the first violation. A custom separator is the only deviation allowed. */
export function parseCsv(text: string, separator = ","): string[][] {
	const records: string[][] = [];
	let record: string[] = [];
	let offset = 0;
	const fail = (problem: string): never => {
		throw new Error(
			`${problem} at character ${offset}: ${JSON.stringify(text.slice(Math.max(0, offset - 20), offset + 20))}`,
		);
	};
	const readQuoted = (): string => {
		let value = "";
		for (offset++; ; offset++) {
			if (offset >= text.length) fail("a quoted field does not end");
			if (text[offset] !== '"') value += text[offset];
			else if (text[offset + 1] === '"') value += text[offset++];
			else break;
		}
		offset++;
		return value;
	};
	const readUnquoted = (): string => {
		const from = offset;
		while (offset < text.length && text[offset] !== separator && text[offset] !== "\r" && text[offset] !== "\n") {
			if (text[offset] === '"') fail("a quote in a field that is not quoted");
			offset++;
		}
		return text.slice(from, offset);
	};
	while (offset < text.length) {
		record.push(text[offset] === '"' ? readQuoted() : readUnquoted());
		if (text[offset] === separator) {
			offset++;
			continue;
		}
		if (text[offset] !== "\r" || text[offset + 1] !== "\n") fail("a record does not end in CRLF");
		offset += 2;
		if (records[0] !== undefined && record.length !== records[0].length) fail(`a record of ${record.length} fields`);
		records.push(record);
		record = [];
	}
	if (record.length > 0) fail("the last record does not end");
	return records;
}

/**
 * Splits text into cells as a lenient spreadsheet does with the given separator, even a wrong one. A quote is special
 * only at the start of a cell, text after the closing quote joins the cell, and any unquoted line break ends the row.
 */
export function splitLikeSpreadsheet(text: string, separator: string): string[] {
	const cells: string[] = [];
	let offset = 0;
	while (offset < text.length) {
		let cell = "";
		if (text[offset] === '"') {
			for (offset++; offset < text.length; offset++) {
				if (text[offset] !== '"') cell += text[offset];
				else if (text[offset + 1] === '"') cell += text[offset++];
				else break;
			}
			offset++;
		}
		while (offset < text.length && text[offset] !== separator && text[offset] !== "\r" && text[offset] !== "\n")
			cell += text[offset++];
		cells.push(cell);
		offset++;
	}
	return cells;
}
