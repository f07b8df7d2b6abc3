/** The work of the database's clients. Reads can be served while writes fail, and one shard while another is down. Pure. */
import { KeyPlacement } from "../../shared/hashing/key-placement.ts";
import type { WorkBook, WorkDeclaration } from "../../shared/health/work.ts";
import { requestSent } from "../store/fact-names.ts";
import { readSpan, writeSpan } from "./client.ts";
import { mapStored } from "./fact-names.ts";
import { layoutOf } from "./obstacles.ts";

export const clientWork: WorkDeclaration = (run, openBook) => {
	const { isSharded, firstMap, rule, shards: known } = layoutOf(run.plan);
	let placement = isSharded ? new KeyPlacement(firstMap.shards, rule) : null;
	run.onFact(mapStored, ({ shards }) => {
		const used = [...new Set(shards)].filter((shard) => known.includes(shard));
		if (isSharded && used.length > 0) placement = new KeyPlacement(used, rule);
	});
	// A request names its key right after the start of its span.
	let started: { readonly book: WorkBook; readonly id: number } | null = null;
	run.onFact(requestSent, ({ key }) => {
		started?.book.begin(started.id, { key: placement === null ? undefined : `shard ${placement.shardOf(key)}` });
		started = null;
	});
	const kinds = [
		[writeSpan, { one: "write", many: "writes" }],
		[readSpan, { one: "read", many: "reads" }],
	] as const;
	for (const [name, noun] of kinds) {
		const book = openBook({ noun, story: {} });
		run.onSpanStart(name, (id) => {
			started = { book, id };
		});
		run.onSpan(name, ({ id, isOk }) => book.end(id, isOk ? "served" : "failed"));
	}
};
