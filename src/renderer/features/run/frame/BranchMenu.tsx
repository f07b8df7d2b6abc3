/** Names the displayed branch. Its menu opens, creates and compares branches. */
import { GitBranch } from "lucide-react";
import { type ReactElement, useEffect } from "react";
import { useApp, useRun, useRunState } from "../../../parts/context.ts";
import { Menu, MenuItem, MenuLine } from "../../../parts/Menu.tsx";
import { strings } from "../../../strings.ts";
import { openBranch } from "../actions/open-branch.ts";
import { nameBranch } from "../state/comparison/comparison-text.ts";
import { WindowActionItem } from "./WindowActionItem.tsx";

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

export function BranchItems(): ReactElement {
	const app = useApp();
	const run = useRun();
	const shownBranch = run.state.run.branch;
	const branches = useRunState((state) => state.branches).map(({ branch }) => branch);
	const summaries = useRunState((state) => state.branchSummaries);
	useEffect(() => void run.panels.refreshBranches(), [run]);
	return (
		<>
			<BranchActions />
			<MenuLine />
			{/* Last, because the list arrives after the menu has opened, and must move no item. */}
			{(branches.length === 0 ? [shownBranch] : branches).map((branch) => (
				<MenuItem
					key={branch}
					label={nameBranch(branch, summaries)}
					isChosen={branch === shownBranch}
					onSelect={() => branch !== shownBranch && void openBranch(app, run, branch)}
				/>
			))}
		</>
	);
}

export function BranchActions(): ReactElement {
	const app = useApp();
	const run = useRun();
	const { session, branch: shownBranch } = run.state.run;
	const compare = async (): Promise<void> => {
		await run.panels.refreshBranches();
		const [other, ...furtherOthers] = run.state.branches.filter(({ branch }) => branch !== shownBranch);
		if (other !== undefined && furtherOthers.length === 0) await app.beside.open(session, other.branch);
		else {
			// The user selects one of several branches, or another session.
			app.beside.close();
			run.panels.showTab("branches");
		}
	};
	return (
		<>
			<WindowActionItem id="newBranch" />
			<WindowActionItem id="showBranches" label={strings.explore.showBranches} />
			<MenuItem label={strings.comparison.compareBranches} onSelect={() => void compare()} />
		</>
	);
}
