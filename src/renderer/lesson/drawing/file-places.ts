/** View model for the files lesson drawing: which servers in which regions hold a replica, and what the user sees. Pure. */
import { openingEnded } from "../../../os/files/fact-names.ts";
import { lineTyped } from "../../../os/shell/fact-names.ts";
import type { Plan } from "../../../shared/plan.ts";
import type { FactEntry } from "../../../shared/projection/latest-facts.ts";
import type { ProjectionSnapshot } from "../../../shared/projection/snapshot.ts";
import { filesFacts, filesMap } from "../../views/files/model.ts";
import { entriesOf } from "../../views/parts/members.ts";
import { textIn } from "../../views/parts/values.ts";
import { shellOf } from "../../views/shell/model.ts";
import { type NodePicture, nodesWith } from "./node-pictures.ts";

export const filePlacesFacts: readonly string[] = [...filesFacts, openingEnded, lineTyped];

/** Outcome of the user's last save or open command. */
export type FileState = "none" | "saving" | "saved" | "notSaved" | "opening" | "opened" | "lost" | "unavailable";

export interface RegionPicture {
	readonly name: string;
	readonly servers: readonly (NodePicture & { readonly hasCopy: boolean })[];
}

export interface FilePlaces {
	readonly regions: readonly RegionPicture[];
	readonly copies: number;
	readonly user: {
		readonly laptop: string;
		readonly file: string;
		readonly state: FileState;
		/** The command that saved the file. */
		readonly save: string;
	} | null;
}

interface FileLocationsInput {
	readonly plan: Plan;
	readonly board: readonly FactEntry[];
	readonly view: ProjectionSnapshot | undefined;
}

export function filePlaces({ plan, board: facts, view }: FileLocationsInput): FilePlaces {
	const servers = nodesWith("files-blocks", plan, view);
	const nameOf = ({ name }: FactEntry): string => plan.names[name] ?? "";
	const statusOf = (node: number): NodePicture["status"] => servers.find((server) => server.node === node)?.status ?? "up";
	const regions = filesMap({ plan, board: facts, statusOf, nameOf }).regions.map(({ name, machines }) => ({
		name,
		servers: machines.map(({ node, name: server, status, drives }) => ({
			node,
			name: server,
			status,
			hasCopy: status === "up" && drives.some(({ copies }) => copies.length > 0),
		})),
	}));
	const copies = regions.reduce((sum, region) => sum + region.servers.filter(({ hasCopy }) => hasCopy).length, 0);
	return { regions, copies, user: userOf({ plan, board: facts, nameOf }) };
}

function userOf({
	plan,
	board: facts,
	nameOf,
}: {
	readonly plan: Plan;
	readonly board: readonly FactEntry[];
	readonly nameOf: (entry: FactEntry) => string;
}): FilePlaces["user"] {
	const [laptop] = shellOf({ plan, board: facts, nameOf });
	if (laptop === undefined) return null;
	const fileCommands = laptop.lines.filter(({ line }) => /^(save|open) /.test(line));
	const save = fileCommands.findLast(({ line }) => line.startsWith("save "))?.line ?? "";
	const last = fileCommands.at(-1);
	const outcome = textIn(entriesOf({ board: facts, nameOf }, openingEnded).at(-1)?.value, "outcome");
	const state = (): FileState => {
		if (last === undefined) return "none";
		const isSave = last.line.startsWith("save ");
		if (last.answer === null) return isSave ? "saving" : "opening";
		if (last.ok) return isSave ? "saved" : "opened";
		return isSave ? "notSaved" : outcome === "lost" ? "lost" : "unavailable";
	};
	return { laptop: laptop.name, file: save.split(" ")[1] ?? "", state: state(), save };
}
