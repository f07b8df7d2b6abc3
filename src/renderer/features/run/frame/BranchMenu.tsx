/** Names the displayed branch. Its menu opens, creates and compares branches. */
import { GitBranch } from "lucide-react";
import { type ReactElement, useEffect } from "react";
import { useRun, useRunState } from "../../../parts/context.ts";
import { Menu } from "../../../parts/Menu.tsx";
import { strings } from "../../../strings.ts";
import { RunMenu } from "../actions/RunMenu.tsx";
import { branchMenu } from "../actions/run-menus.ts";

const labels = strings.run;

export function BranchMenu(): ReactElement {
	const branch = useRunState((state) => state.run.branch);
	const title = useRunState((state) => state.branchSummaries.find((summary) => summary.branch === branch)?.title ?? "");
	const markCount = useRunState((state) => state.marks.length);
	const run = useRun();
	// biome-ignore lint/correctness/useExhaustiveDependencies: the first command of a branch can name it
	useEffect(() => {
		if (branch > 0) void run.panels.nameBranches();
	}, [run, branch, markCount]);
	return (
		<Menu
			className="button quiet branch-menu"
			align="start"
			button={
				<>
					<GitBranch aria-hidden="true" />
					<span title={title || undefined}>
						<span>{labels.branch(branch)}</span>
						{title !== "" && <span className="branch-title">, {title}</span>}
					</span>
				</>
			}
		>
			<BranchItems />
		</Menu>
	);
}

function BranchItems(): ReactElement {
	const run = useRun();
	useEffect(() => void run.panels.refreshBranches(), [run]);
	return <RunMenu menu={branchMenu} />;
}
