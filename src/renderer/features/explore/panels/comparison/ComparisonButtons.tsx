/** Offers a comparison as soon as the session has a second branch, and swaps or closes an open one. */
import { ArrowRightLeft, GitCompare, X } from "lucide-react";
import { type ReactElement, useEffect } from "react";
import { useApp, useRun, useRunState } from "../../../../parts/context.ts";
import { useStore } from "../../../../state/store.ts";
import { strings } from "../../../../strings.ts";

const labels = strings.comparison;

export function ComparisonButtons(): ReactElement {
	const app = useApp();
	const isComparing = useStore(app.store, (state) => state.beside !== null);
	if (!isComparing) return <CompareButton />;
	return (
		<>
			<button type="button" className="button quiet" onClick={() => void app.beside.swap()}>
				<ArrowRightLeft size={16} aria-hidden="true" /> {labels.swap}
			</button>
			<button type="button" className="button comparison-toggle" onClick={() => app.beside.close()}>
				<X size={16} aria-hidden="true" /> {labels.close}
			</button>
		</>
	);
}

function CompareButton(): ReactElement | null {
	const app = useApp();
	const run = useRun();
	const branches = useRunState((state) => state.branches);
	const session = useRunState((state) => state.run.session);
	const shownBranch = useRunState((state) => state.run.branch);
	const listedCount = useStore(
		app.store,
		({ sessions }) => sessions.find((listed) => listed.session === session)?.content?.branches ?? 1,
	);
	const hasBranches = shownBranch > 0 || listedCount > 1;
	useEffect(() => {
		if (hasBranches) void run.panels.refreshBranches();
	}, [run, hasBranches]);
	const others = branches.map(({ branch }) => branch).filter((branch) => branch !== shownBranch);
	if (others.length === 0) return null;
	// Of several other branches, the user selects one.
	const target = others.length === 1 ? others[0] : undefined;
	return (
		<button
			type="button"
			className="button comparison-toggle"
			onClick={() => (target === undefined ? run.panels.setStage("branches") : void app.beside.open(session, target))}
		>
			<GitCompare size={16} aria-hidden="true" /> {labels.compareBranches}
		</button>
	);
}
