/** The run screen's main menu: the kind of run with its seed and branches, its results, and the window's settings. */
import type { ReactElement } from "react";
import { useApp, useRun, useRunState } from "../../../parts/context.ts";
import { MenuColumn, MenuHeading, MenuItem, MenuLine } from "../../../parts/Menu.tsx";
import { TextSizeItems } from "../../../parts/TextSizeButton.tsx";
import { useStore } from "../../../state/store.ts";
import { strings } from "../../../strings.ts";
import { canPlayFreely } from "../actions/free-play-actions.ts";
import { canAdvance } from "../state/commands/run-commands.ts";
import { BranchActions } from "./BranchMenu.tsx";
import { WindowActionItem } from "./WindowActionItem.tsx";

const labels = strings.explore;

export function MainMenuItems(): ReactElement {
	const app = useApp();
	const run = useRun();
	const isLive = useRunState((state) => canAdvance(state.run));
	// The editor would close a lesson or the marking.
	const canEdit = useStore(app.store, ({ lesson, page }) => lesson === null && page !== "marking");
	return (
		<>
			<MenuColumn>
				<ModeItems />
				<SeedItems />
				<MenuLine />
				<BranchActions />
			</MenuColumn>
			<MenuColumn>
				{app.state.hasOpenDialog && <WindowActionItem id="save" label={strings.sessionFile.save} />}
				<WindowActionItem id="export" label={labels.export} />
				{canEdit && (
					<MenuItem label={strings.editor.keepScenario} onSelect={() => void app.editors.keepScenario(run.state.run)} />
				)}
				{isLive && <WindowActionItem id="endRun" label={strings.run.end} />}
				<MenuLine />
				<WindowActionItem id="sweep" label={`${strings.sweep.title}…`} />
				<WindowActionItem id="findFailure" label={`${strings.search.title}…`} />
			</MenuColumn>
			<MenuColumn>
				<MenuHeading>{strings.textSize.button}</MenuHeading>
				<TextSizeItems />
				<MenuLine />
				<WindowActionItem id="toggleTheme" />
				<WindowActionItem id="help" />
				<WindowActionItem id="shortcuts" label={labels.showKeys} />
			</MenuColumn>
		</>
	);
}

function ModeItems(): ReactElement | null {
	const run = useRun();
	const isDismissed = useRunState((state) => state.isExperimentDismissed);
	const isFreePlay = run.plan.freePlay !== undefined;
	if (!isFreePlay && !canPlayFreely(run)) return null;
	const { freePlay } = strings;
	return (
		<>
			<WindowActionItem id="switchMode" label={isFreePlay ? freePlay.playScenario : freePlay.title} />
			{isFreePlay && run.state.mode !== "comparing" && (
				<MenuItem
					label={isDismissed ? freePlay.showSuggestion : freePlay.dismiss}
					onSelect={() => run.panels.setExperimentDismissed(!isDismissed)}
				/>
			)}
			<MenuLine />
		</>
	);
}

function SeedItems(): ReactElement {
	const app = useApp();
	const run = useRun();
	const { seed } = run.state.run;
	const copySeed = (): void => void app.messages.copy(String(seed), { confirmation: strings.run.seedCopied });
	/** Opens the new-run dialog with this run's settings and the next seed. */
	const runAgain = async (): Promise<void> => {
		const setup = await app.attempt(app.client.call("runs.setup", { runId: run.id }));
		if (setup === undefined) return;
		const { untilUs, ...others } = setup;
		app.openDialog({
			kind: "newRun",
			lab: run.plan.labId,
			sourceId: run.id,
			seed: seed + 1,
			...others,
			...(untilUs === null ? {} : { untilUs }),
		});
	};
	return (
		<>
			<MenuHeading>
				{strings.run.seed} <span className="seed">{seed}</span>
			</MenuHeading>
			<MenuItem label={strings.run.copySeed} onSelect={copySeed} />
			<MenuItem label={strings.run.changeSeed} onSelect={() => void runAgain()} />
		</>
	);
}
