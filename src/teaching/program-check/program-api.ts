/**
 * Reads the members of the programs' API from its type definitions, so that completion and warnings need no list of
 * their own. Pure.
 */
import { parseTree, type Tree } from "./syntax.ts";

type SyntaxNode = Tree["topNode"];

export interface ApiMember {
	readonly name: string;
	readonly isMethod: boolean;
	/** As declared: `sleep(duration: Duration): Promise<void>`. */
	readonly signature: string;
	/** The type of a property, or the return type of a method. */
	readonly type: string;
	readonly doc: string;
}

/** The members of each interface and union of object types, by its name. */
export type ProgramApi = ReadonlyMap<string, readonly ApiMember[]>;

/** The comment that ends at `offset`, or just before the union member that begins there. */
function docBefore(source: string, offset: number): string {
	const before = source.slice(0, offset).replace(/[\s|]+$/, "");
	const comment = before.endsWith("*/") ? before.slice(before.lastIndexOf("/**") + 3, -2) : "";
	return comment.replace(/\s*\n\s*\*?\s*/g, " ").trim();
}

function readMember(source: string, node: SyntaxNode, objectDoc: string): ApiMember {
	const textOf = (part: SyntaxNode | null): string => (part === null ? "" : source.slice(part.from, part.to));
	const name = node.getChild("PropertyDefinition");
	return {
		name: textOf(name),
		isMethod: node.name === "MethodType",
		signature: source.slice(name?.from, node.to).replace(/\s+/g, " "),
		type: textOf(node.getChild("TypeAnnotation")).replace(/^:\s*/, ""),
		doc: docBefore(source, node.from) || objectDoc,
	};
}

function readMembers(source: string, declaration: SyntaxNode): readonly ApiMember[] {
	const members: ApiMember[] = [];
	declaration.cursor().iterate(({ name, node }) => {
		if (name !== "PropertyType" && name !== "MethodType") return true;
		members.push(readMember(source, node, docBefore(source, node.parent?.from ?? 0)));
		return false;
	});
	// The variants of a union repeat names.
	return [...Map.groupBy(members, ({ name }) => name)].flatMap(([name, [first, ...others]]) => {
		if (first === undefined || others.length === 0) return first ?? [];
		const distinct = (key: "type" | "doc"): string[] =>
			[...new Set([first, ...others].map((member) => member[key]))].filter((text) => text !== "");
		const type = distinct("type").join(" | ");
		return { ...first, type, signature: `${name}: ${type}`, doc: distinct("doc").join(" ") };
	});
}

export function readProgramApi(source: string): ProgramApi {
	const api = new Map<string, readonly ApiMember[]>();
	parseTree({ path: "quorate.d.ts", source }).iterate({
		enter({ name, node }) {
			if (name !== "InterfaceDeclaration" && name !== "TypeAliasDeclaration") return true;
			const typeName = node.getChild("TypeDefinition");
			const members = readMembers(source, node).filter((member) => member.name !== "");
			if (typeName !== null && members.length > 0) api.set(source.slice(typeName.from, typeName.to), members);
			return false;
		},
	});
	return api;
}

/** A method's parameters without their types: `to`, `body?`, `...values`. */
export function parameterNames({ signature }: ApiMember): readonly string[] {
	const parameters = signature.slice(signature.indexOf("(") + 1).replace(/\([^()]*\)/g, "");
	return [...parameters.matchAll(/(?:^|, )((?:\.\.\.)?\w+\??):/g)].map(([, name = ""]) => name);
}
