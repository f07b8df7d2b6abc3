/** The buffers behind a module's standard streams. */

const newline = 0x0a;

export function countLines(bytes: Buffer): number {
	let count = 0;
	for (let index = bytes.indexOf(newline); index >= 0; index = bytes.indexOf(newline, index + 1)) count++;
	return count;
}

/** Stdin. A read returns at most one line, as if the program had read each message before the next one arrived. */
export class LineQueue {
	#lines: Buffer[] = [];
	#head = 0;
	#byteCount = 0;

	get byteCount(): number {
		return this.#byteCount;
	}

	push(line: string): void {
		const bytes = Buffer.from(`${line}\n`);
		this.#lines.push(bytes);
		this.#byteCount += bytes.length;
	}

	/** Removes up to `lengthMax` bytes of the first line. */
	take(lengthMax: number): Buffer {
		const line = this.#lines[this.#head] ?? Buffer.alloc(0);
		const taken = line.length <= lengthMax ? line : line.subarray(0, lengthMax);
		this.#byteCount -= taken.length;
		if (taken.length < line.length) this.#lines[this.#head] = line.subarray(taken.length);
		else if (++this.#head * 2 >= this.#lines.length) {
			this.#lines = this.#lines.slice(this.#head);
			this.#head = 0;
		}
		return taken;
	}
}

/** Stdout and stderr. Decodes whole lines, because a write can end inside a character. */
export class LineSplitter {
	readonly #lineBytesMax: number;
	readonly #onLine: (line: string) => void;
	#partial = Buffer.alloc(0);
	#partialLength = 0;

	/** @param lineBytesMax the rest of a longer line is dropped */
	constructor(lineBytesMax: number, onLine: (line: string) => void) {
		this.#lineBytesMax = lineBytesMax;
		this.#onLine = onLine;
	}

	/** The bytes after the last newline. */
	get partialLength(): number {
		return this.#partialLength;
	}

	write(bytes: Buffer): void {
		let start = 0;
		for (let end = bytes.indexOf(newline); end >= 0; end = bytes.indexOf(newline, start)) {
			if (this.#partialLength === 0)
				this.#onLine(bytes.toString("utf8", start, Math.min(end, start + this.#lineBytesMax)));
			else {
				this.#append(bytes, start, end);
				this.endLine();
			}
			start = end + 1;
		}
		this.#append(bytes, start, bytes.length);
	}

	endLine(): void {
		const line = this.#partial.toString("utf8", 0, this.#partialLength);
		this.#partialLength = 0;
		this.#onLine(line);
	}

	#append(bytes: Buffer, start: number, end: number): void {
		if (start === end) return;
		const length = Math.min(this.#lineBytesMax, this.#partialLength + end - start);
		if (length > this.#partial.length)
			this.#partial = Buffer.concat([this.#partial], Math.min(this.#lineBytesMax, 2 * length));
		bytes.copy(this.#partial, this.#partialLength, start, start + length - this.#partialLength);
		this.#partialLength = length;
	}
}
