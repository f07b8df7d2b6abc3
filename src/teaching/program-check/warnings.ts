/**
 * Finds likely mistakes in a program's use of the API by reading its code. The warnings are only shown: the plan, the
 * run and the verdict never depend on them. Where a type is not certain, there is no warning. Pure.
 */
import type { SourceFiles } from "../../shared/program/attached-files.ts";
import { locate, type ProgramProblem } from "../../shared/program/bundle.ts";
import type { Program } from "../../shared/program/program.ts";
import { isScriptPath, normaliseSource } from "../../shared/program/source-path.ts";
import { findCallSlip } from "./call-slips.ts";
import { findFieldSlips } from "./field-slips.ts";
import { Inference } from "./inference.ts";
import { findMemberSlips } from "./member-slips.ts";
import type { ProgramApi } from "./program-api.ts";
import { findReplySlips } from "./reply-slips.ts";
import type { Slip } from "./slip.ts";
import { errorName, findAncestor, parseFile, type Syntax, siblingOf } from "./syntax.ts";
import { findValueSlip } from "./value-slips.ts";

export interface ProgramWarnings {
	/** By file, then by position. */
	readonly warnings: readonly ProgramProblem[];
	/** The first statement in each file that was left out, because the parser does not know its syntax. */
	readonly unchecked: readonly ProgramProblem[];
}

const warningsMax = 50;
const blockNames = ["Script", "Block", "SwitchBody", "ClassBody"];

/**
 * The statements that the parser may have misread. After an error, it continues with what it takes for the next one.
 */
function findMisread(nodes: readonly Syntax[]): ReadonlySet<Syntax> {
	// The parser skips TypeScript's `catch (error: unknown)` without harm.
	const errors = nodes.filter(({ name, parent }) => name === errorName && parent?.name !== "CatchClause");
	const isStatement = ({ parent }: Syntax): boolean => blockNames.includes(parent?.name ?? "");
	return new Set(
		errors.flatMap((error) => {
			const statement = (isStatement(error) ? undefined : findAncestor(error, isStatement)) ?? error;
			return [statement, siblingOf(statement, 1) ?? statement];
		}),
	);
}

const toProblem = ({ at: { file, from, to }, message }: Slip): ProgramProblem => locate(file, { from, to, message });

export const mainPathsOf = (programs: readonly Program[]): readonly string[] =>
	programs.map(({ entry, main }) => main ?? entry);

/**
 * @param files all files of the programs, without syntax errors
 * @param options.mainPaths the files whose default export receives the node
 * @param options.services those that the lab's nodes run. They show which judge reads the program's replies
 */
export function findWarnings(
	files: SourceFiles,
	options: { readonly api: ProgramApi; readonly mainPaths: readonly string[]; readonly services?: readonly string[] },
): ProgramWarnings {
	const parsed = [...files]
		.filter(([path]) => isScriptPath(path))
		.map(([path, source]) => parseFile({ path, source: normaliseSource(source) }));
	const types = new Inference(parsed, options);
	const nodes = parsed.flatMap((file) => file.nodes);
	const misread = findMisread(nodes);
	const slips = [
		...findFieldSlips(nodes, types),
		// Of several programs, any one may be the judged one.
		...findReplySlips(nodes, types, options.mainPaths.length === 1 ? (options.services ?? []) : []),
		...findMemberSlips(nodes, types),
		...nodes.flatMap((node) => findCallSlip(node, types) ?? findValueSlip(node, types) ?? []),
	].filter(({ at }) => findAncestor(at, (ancestor) => misread.has(ancestor)) === undefined);
	const byFile = parsed.map(({ path }) =>
		slips.filter(({ at }) => at.file.path === path).sort((a, b) => a.at.from - b.at.from),
	);
	return {
		warnings: byFile.flat().slice(0, warningsMax).map(toProblem),
		unchecked: parsed.flatMap(({ path }) => {
			const at = [...misread].find(({ file }) => file.path === path);
			return at === undefined ? [] : toProblem({ at, message: "This statement was not checked." });
		}),
	};
}
