/**
 * Connects the lines of a scenario with the attachments that its lab carries. `save a.pdf` at a Unix shell takes the file
 * `a.pdf`, if there is one, and `with file "b.pdf"` names another. A plan has only hashes; users get names. Pure.
 */
import { type AttachmentClause, attachmentIdOf } from "../command/attachment-clause.ts";
import { formatRule, type Rule } from "../command/command-rule.ts";
import { parseLoggedRule } from "../command/logged-command.ts";
import { savedFileName } from "../command/saved-file.ts";
import { type Attachments, requireAttachment } from "../plan/attachments.ts";
import { runsUnixShell } from "../plan/node-noun.ts";
import type { Plan, ScheduledCommand } from "../plan/plan.ts";
import type { SourceFiles } from "../program/attached-files.ts";
import { isReference } from "../program/module-references.ts";
import type { PackedModule } from "../program/program.ts";
import { attachmentFolder, attachmentPathOf, freeName, portableName } from "../program/source-path.ts";
import { GrammarError } from "../text/scanner.ts";
import { listAttachmentFiles, toAttachmentText, unpackAttachment } from "./attachment-files.ts";

type AskRule = Rule & { readonly template: { readonly kind: "ask" } };

function parseAsk(line: string, plan: Plan): AskRule | undefined {
	const rule = line.includes("ask ") ? parseLoggedRule(line, plan) : null;
	return rule?.template.kind === "ask" ? (rule as AskRule) : undefined;
}

function formatAsk(rule: AskRule, clause: AttachmentClause, plan: Plan): string {
	const { attachmentId: _id, attachmentName: _name, ...template } = rule.template;
	return formatRule({ ...rule, template: { ...template, ...clause } }, plan);
}

/** The file that the line takes without a clause. The other shell's `save` makes its content up. */
function impliedName({ template }: AskRule, plan: Plan): string | undefined {
	const hasUnixShell = template.node.vertices.some((node) => runsUnixShell(plan.nodes[node] ?? {}));
	const name = hasUnixShell ? savedFileName(template.line) : undefined;
	return name === undefined ? undefined : portableName(name);
}

export class ScenarioAttachments {
	readonly #plan: Plan;
	readonly #files: Map<string, PackedModule>;

	/** @param files of the lab */
	constructor(files: SourceFiles, plan: Plan) {
		this.#plan = plan;
		this.#files = new Map(listAttachmentFiles(files));
	}

	/**
	 * Gives a canonical line the hash of its file.
	 * @throws GrammarError `command-invalid` if it names a file that the lab lacks
	 */
	bind(line: string): string {
		const rule = this.#files.size > 0 || line.includes(" with file ") ? parseAsk(line, this.#plan) : undefined;
		if (rule === undefined || rule.template.attachmentId !== undefined) return line;
		const { attachmentName } = rule.template;
		const name = attachmentName === undefined ? impliedName(rule, this.#plan) : portableName(attachmentName);
		const file = name === undefined ? undefined : this.#files.get(name);
		if (file !== undefined) return formatAsk(rule, { attachmentId: file.sha256 }, this.#plan);
		if (attachmentName === undefined) return line;
		const complaint = `file not found: ${attachmentName}; it belongs in the lab's folder ${attachmentFolder}`;
		throw new GrammarError("command-invalid", complaint, 0, "");
	}

	/** The inverse of `bind`. A hash stays if the lab has no such file. */
	unbind(line: string): string {
		const id = attachmentIdOf(line);
		const rule = id === undefined ? undefined : parseAsk(line, this.#plan);
		const names = [...this.#files].flatMap(([name, { sha256 }]) => (sha256 === id ? [name] : []));
		if (rule === undefined || names[0] === undefined) return line;
		const isImplied = names.some((name) => name === impliedName(rule, this.#plan));
		return formatAsk(rule, isImplied ? {} : { attachmentName: names[0] }, this.#plan);
	}

	/** The bytes that bound lines name, except where the lab has only a reference. */
	unpack(commands: readonly Pick<ScheduledCommand, "line">[]): Attachments {
		const ids = new Set(commands.map(({ line }) => attachmentIdOf(line)));
		const files = [...this.#files.values()].filter((file) => ids.has(file.sha256) && !isReference(file));
		return new Map(files.map((file) => [file.sha256, unpackAttachment(file)]));
	}

	/** The name in a bound line, if that is a `save` without a file. */
	findLackingFile(line: string): string | undefined {
		const rule = attachmentIdOf(line) === undefined ? parseAsk(line, this.#plan) : undefined;
		return rule && impliedName(rule, this.#plan);
	}

	/**
	 * Makes the attachments of a run's commands files of the lab, so that `unbind` knows them.
	 * @returns the new files
	 * @throws as `requireAttachment`
	 */
	adopt(commands: readonly Pick<ScheduledCommand, "line">[]): SourceFiles {
		const added = new Map<string, string>();
		for (const { line } of commands) {
			const id = attachmentIdOf(line);
			const rule = id === undefined ? undefined : parseAsk(line, this.#plan);
			if (id === undefined || rule === undefined) continue;
			const wanted = impliedName(rule, this.#plan) ?? "attachment";
			if ([...this.#files.values()].some(({ sha256 }) => sha256 === id)) continue;
			const name = freeName(wanted, this.#files.keys());
			this.#files.set(name, { sha256: id, data: "" });
			added.set(attachmentPathOf(name), toAttachmentText(id, requireAttachment(this.#plan.attachments, id)));
		}
		return added;
	}
}
