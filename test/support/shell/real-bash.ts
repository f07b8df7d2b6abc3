/**
 * Runs lines in a real bash with GNU's tools, inside a temporary folder. Each line has a process of its own, which gets the
 * directory, the variables and the exit status of the last one.
 *
 * The confinement does not rely on the generator. Only the tested tools are on the path, those that change files check
 * each argument when they run, and so does `cd`. A line has no absolute path, and too few `..` to leave the folder.
 */
import { spawnSync } from "node:child_process";
import {
	existsSync,
	mkdirSync,
	readdirSync,
	readFileSync,
	realpathSync,
	rmSync,
	symlinkSync,
	writeFileSync,
} from "node:fs";
import { join, relative } from "node:path";
import { bytesOfText, textOfBytes } from "../../../src/os/common/byte-text.ts";
import { assert } from "../../../src/shared/errors.ts";
import { TempFolder } from "../temp-folder.ts";
import { variableNames } from "./random-lines.ts";
import { sortTree, type Tree } from "./recording.ts";

export interface BashState {
	readonly tree: Tree;
	readonly directory: string;
	/** Commands that restore the variables. */
	readonly declarations: string;
	readonly status: number;
}

export interface BashResult {
	readonly stdout: string;
	readonly status: number;
	readonly hasMessage: boolean;
	readonly after: BashState;
}

export const locale = "C.UTF-8";
/** The top directory lies this deep in the temporary folder. */
const nesting = 24;
const lineTimeoutMs = 20_000;
const changingTools = ["cp", "mv", "rm", "mkdir", "rmdir", "touch", "chmod"];
const readingTools = "bash cat cut find grep head ls seq sleep sort tail tr uniq wc".split(" ");

/** wc also ends a word at a space that does not break. */
const hardSpaces = "\u00a0\u2007\u202f\u2060";
/** Scripts get them too. `drain` keeps the earlier commands of a pipeline from dying of SIGPIPE before their messages. */
const definitions = `
inside() {
	(($# == 0)) && return
	local path
	while read -r path; do
		[[ $path == "$HOME" || $path == "$HOME"/* ]] || { : > "$OUTSIDE"; exit 99; }
	done < <(/usr/bin/realpath -qm -- "$@")
}
${changingTools.map((tool) => `${tool}() { inside "$@"; command ${tool} "$@"; }`).join("\n")}
cd() { if [[ $1 == - ]]; then builtin cd - > /dev/null && pwd; else inside "$@"; builtin cd "$@"; fi; }
pwd() { local path=\${PWD#"$HOME"}; echo "\${path:-/}"; }
drain() { local status=$?; [[ -p /dev/stdin ]] && cat > /dev/null; return $status; }
head() { command head "$@"; drain; }
tail() { command tail "$@"; drain; }
grep() { command grep -a "$@"; drain; }
sh() { bash "$@"; }
words() {
	grep -h '' "$@" | /usr/bin/sed -E 's/(^|[[:blank:]${hardSpaces}])[[:space:]${hardSpaces}]*/\\n/g' |
		grep -v '^$' | sort | uniq -c | sort -s -k1,1nr |
		/usr/bin/awk 'NR == 1 { width = length($1) } { print substr($0, 8 - width) }'
	((PIPESTATUS[0] < 2))
}`;

export class RealBash {
	state: BashState = { tree: [], directory: "", declarations: "", status: 0 };
	readonly #folder = new TempFolder();
	readonly #top = join(realpathSync(this.#folder.path), "n/".repeat(nesting), "top");
	/** Null if the disk must be written again. */
	#treeOnDisk: Tree | null = null;

	constructor() {
		mkdirSync(this.#folder.file("bin"));
		for (const tool of [...changingTools, ...readingTools])
			symlinkSync(`/usr/bin/${tool}`, this.#folder.file(`bin/${tool}`));
		writeFileSync(this.#folder.file("definitions"), definitions);
	}

	reset(): void {
		this.state = { tree: [], directory: "", declarations: "", status: 0 };
	}

	remove(): void {
		this.#folder.remove();
	}

	/** Leaves `state` as it is. @returns null if the line could leave the top directory, or takes away the working one */
	run(line: string): BashResult | null {
		if (!isConfined(line)) return null;
		const { tree, directory, declarations, status: lastStatus } = this.state;
		if (this.#treeOnDisk !== tree) this.#writeTree(tree);
		this.#treeOnDisk = null;
		const outside = this.#folder.file("outside");
		const report = `status=$?; [[ $PWD -ef . ]] && echo "$PWD" >&3; declare -p OLDPWD ${variableNames.join(" ")} >&3 2>&-`;
		const program = `${declarations}\nlast() { return ${lastStatus}; }; last; eval "$LINE"\n${report}; exit $status`;
		const { error, stdout, stderr, status, output } = spawnSync("/usr/bin/bash", ["--norc", "-c", program], {
			cwd: join(this.#top, directory),
			env: {
				PATH: this.#folder.file("bin"),
				BASH_ENV: this.#folder.file("definitions"),
				LC_ALL: locale,
				HOME: this.#top,
				TMPDIR: this.#folder.path,
				OUTSIDE: outside,
				LINE: line,
			},
			stdio: ["ignore", "pipe", "pipe", "pipe"],
			timeout: lineTimeoutMs,
		});
		if (error !== undefined) throw new Error(`bash failed with ${line}`, { cause: error });
		const [path = "", ...rest] = String(output[3]).split("\n");
		const hasLeft = existsSync(outside) || !`${path}/`.startsWith(`${this.#top}/`);
		rmSync(outside, { force: true });
		if (hasLeft) return null;
		assert(status !== null, `bash ends by itself: ${line}`);
		const after = {
			tree: this.#readTree(),
			directory: relative(this.#top, path),
			declarations: rest.join("\n"),
			status,
		};
		// Writing the files again resets their modes, which `ls -F` would show.
		if (!line.includes("chmod")) this.#treeOnDisk = after.tree;
		return { stdout: textOfBytes(stdout), status, hasMessage: stderr.length > 0, after };
	}

	#readTree(): Tree {
		const entries = readdirSync(this.#top, { recursive: true, withFileTypes: true });
		return sortTree(
			entries.map((entry) => {
				const path = join(entry.parentPath, entry.name);
				return [relative(this.#top, path), entry.isDirectory() ? null : textOfBytes(readFileSync(path))];
			}),
		);
	}

	#writeTree(tree: Tree): void {
		rmSync(this.#top, { recursive: true, force: true });
		mkdirSync(this.#top, { recursive: true });
		for (const [path, text] of tree) {
			if (text === null) mkdirSync(join(this.#top, path));
			else writeFileSync(join(this.#top, path), bytesOfText(text));
		}
	}
}

/** For the targets of `>`, which no function can check. The only variable in one is a loop's, over a spelled pattern. */
function isConfined(line: string): boolean {
	const unquoted = line.replace(/['"\\]/g, "").replace(/\/dev\/null(?![\w/.])/g, "null");
	const hasAbsolutePath = /(^|[\s|<>=;&(])\//.test(unquoted) || unquoted.replace(/^cd ~/, "").includes("~");
	const hasOpenTarget = />[ \t]*"?\$/.test(line.replace('>> "$f"', ""));
	return !hasAbsolutePath && !hasOpenTarget && unquoted.split("..").length <= nesting;
}
