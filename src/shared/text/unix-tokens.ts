/**
 * Reads the Unix shell's text while it is being typed, and quotes a word for it. Unlike the shell's parser, it accepts
 * a text that ends anywhere. Pure.
 */

/** The simple command at the end of a text. */
export interface TypedCommand {
	/** Its finished words and the operators of its redirections, as they were typed. */
	readonly tokens: readonly string[];
	/** The index of the word that is being typed; the text's length if it has no character yet. */
	readonly wordStart: number;
}

/** The text itself, or a `$(` in it that is still open. */
interface Level {
	tokens: string[];
	wordStart: number | null;
	isInDoubleQuotes: boolean;
}

const plainPiece = /\\.?|'[^']*'?|\$\(|<<-?|[<>][>&]?|./sy;
const doubleQuotedPiece = /\\.?|\$\(|./sy;
/** After these words, a command begins. */
const keywords = ["do", "time"];

export const isRedirection = (token: string): boolean => /^[<>]/.test(token);

const newLevel = (): Level => ({ tokens: [], wordStart: null, isInDoubleQuotes: false });

class TypingScanner {
	readonly #text: string;
	readonly #outerLevels: Level[] = [];
	#level = newLevel();
	/** The here-documents that begin after the next line end. */
	readonly #documents: { readonly delimiter: string; readonly stripsTabs: boolean }[] = [];
	#at = 0;

	constructor(text: string) {
		this.#text = text;
	}

	scan(): TypedCommand | "comment" | "document" {
		while (this.#at < this.#text.length) {
			const pattern = this.#level.isInDoubleQuotes ? doubleQuotedPiece : plainPiece;
			pattern.lastIndex = this.#at;
			const [piece = ""] = pattern.exec(this.#text) ?? [];
			const { wordStart, isInDoubleQuotes } = this.#level;
			if (piece === "#" && wordStart === null) {
				this.#at = this.#text.indexOf("\n", this.#at);
				if (this.#at < 0) return "comment";
				continue;
			}
			if (isInDoubleQuotes || !/^[ \t\n;&|<>)]/.test(piece)) this.#takeWordPiece(piece);
			else this.#takeSeparator(piece);
			this.#at += piece.length;
			if (piece === "\n" && !isInDoubleQuotes && !this.#skipDocuments()) return "document";
		}
		return { tokens: this.#level.tokens, wordStart: this.#level.wordStart ?? this.#text.length };
	}

	#takeWordPiece(piece: string): void {
		if (piece !== "\\\n") this.#level.wordStart ??= this.#at;
		if (piece === '"') this.#level.isInDoubleQuotes = !this.#level.isInDoubleQuotes;
		if (piece !== "$(") return;
		this.#outerLevels.push(this.#level);
		this.#level = newLevel();
	}

	#takeSeparator(piece: string): void {
		this.#endWord();
		if (piece === ")") this.#level = this.#outerLevels.pop() ?? this.#level;
		else if (isRedirection(piece)) this.#level.tokens.push(piece);
		else if (piece !== " " && piece !== "\t") this.#level.tokens = [];
	}

	#endWord(): void {
		const { tokens, wordStart } = this.#level;
		if (wordStart === null) return;
		this.#level.wordStart = null;
		const [word, previous = ""] = [this.#text.slice(wordStart, this.#at), tokens.at(-1)];
		if (previous.startsWith("<<")) this.#documents.push({ delimiter: unquote(word), stripsTabs: previous === "<<-" });
		if (tokens.length > 0 || !keywords.includes(word)) tokens.push(word);
	}

	/** @returns false if the text ends in one of them */
	#skipDocuments(): boolean {
		for (const { delimiter, stripsTabs } of this.#documents.splice(0)) {
			for (let line: string | null = null; line !== delimiter;) {
				const end = this.#text.indexOf("\n", this.#at);
				if (end < 0) return false;
				line = this.#text.slice(this.#at, end);
				if (stripsTabs) line = line.replace(/^\t+/, "");
				this.#at = end + 1;
			}
		}
		return true;
	}
}

/** What the next character of the text would belong to. `document`: the text of a here-document. */
export const placeAtEnd = (text: string): TypedCommand | "comment" | "document" => new TypingScanner(text).scan();

export function unquote(token: string): string {
	return token.replace(
		/"((?:\\.?|[^"\\])*)"?|'([^']*)'?|\\(.?)/gs,
		(_, inDouble?: string, inSingle?: string, escaped?: string) =>
			inDouble?.replace(/\\(["\\$`])/g, "$1") ?? inSingle ?? escaped ?? "",
	);
}

/** The shell's syntax, and the characters that it refuses because they look like a space, a quote or a dash. */
const needsQuotes = /[\s|<>&;#$*?"'`\\()[{~\p{Cf}\p{Pi}\p{Pf}‚„\u2010-\u2015\u2212]/u;

/** @param isWhole false leaves the quotes open, because the user goes on typing */
export function quote(word: string, { isWhole }: { readonly isWhole: boolean }): string {
	if (!needsQuotes.test(word)) return word;
	const mark = /["$`\\]/.test(word) && !word.includes("'") ? "'" : '"';
	const text = mark === '"' ? word.replace(/["$`\\]/g, "\\$&") : word;
	return `${mark}${text}${isWhole ? mark : ""}`;
}
