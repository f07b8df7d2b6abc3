/** The work of a bank: each snapshot, until its first branch has all parts. The checks judge its total. Pure. */

import { required } from "../../shared/errors.ts";
import type { WorkDeclaration } from "../../shared/health/work.ts";
import { configOf, declareOwnAsker, declareSpans } from "../common/work.ts";
import { readSnapshotConfig } from "./config.ts";
import { snapshotBegun } from "./fact-names.ts";
import { snapshotSpan } from "./snapshot.ts";

export const snapshotWorkId = "snapshot.snapshot";

export const snapshotWork: WorkDeclaration = (run, openBook) => {
	const book = openBook({
		id: snapshotWorkId,
		noun: { one: "snapshot", many: "snapshots" },
		success: { one: "was completed", many: "were completed" },
		failure: "never finished",
		hasOwnAskers: true,
	});
	const node = required(run.nodesOf("snapshot")[0], "the first branch");
	declareSpans(run, book, snapshotSpan);
	// Markers arrive in order, so a snapshot that a later one has overtaken has lost a message.
	const open = new Set<number>();
	run.onSpanStart(snapshotSpan, (id) => open.add(id));
	run.onEvent("nodeCrashed", (_event, source) => source.node === node && open.clear());
	run.onSpan(snapshotSpan, ({ id }) => {
		for (const earlier of open) if (earlier <= id && open.delete(earlier)) book.end(earlier, "failed");
	});
	const { endless, snapshots } = configOf(run, { node, service: "snapshot" }, readSnapshotConfig);
	let latest = 0;
	run.onFact(snapshotBegun, ({ snapshot }) => {
		latest = snapshot;
	});
	declareOwnAsker(run, book, node, () => endless || latest < snapshots);
};
