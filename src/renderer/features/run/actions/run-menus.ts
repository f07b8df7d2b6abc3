/** The menus of the run screen that belong to no target, as data: Menu, More, Go to and the branches. No rendering. */
import type { WindowActionId } from "../../../../contract/window-actions.ts";
import { roleResolver } from "../../../../os/profiles.ts";
import { isEndless } from "../../../../shared/plan/free-play.ts";
import type { AppController } from "../../../app/app-controller.ts";
import type { MenuEntry, MenuSections } from "../../../parts/Menu.tsx";
import { textSizeEntries } from "../../../parts/TextSizeButton.tsx";
import type { WaitFor } from "../../../state/contract-types.ts";
import { strings } from "../../../strings.ts";
import { canAdvance, canBeResumed } from "../state/commands/run-commands.ts";
import type { ActionTool } from "../state/commands/tool.ts";
import { nameBranch } from "../state/comparison/comparison-text.ts";
import type { RunController } from "../state/run-controller.ts";
import { menuEntriesMax } from "./actions.ts";
import { canPlayFreely } from "./free-play-actions.ts";
import { networkActions } from "./menus.ts";
import { moreTools } from "./more-tools.ts";
import { openBranch } from "./open-branch.ts";
import { isWindowActionAvailable, runWindowAction, windowActionOf } from "./window-actions.ts";

const labels = strings.explore;

/** The entry of a window action, with its key; none where the action is not available. */
export function actionEntry(app: AppController, id: WindowActionId, label?: string): readonly MenuEntry[] {
	if (!isWindowActionAvailable(app, id)) return [];
	const { text, keys } = windowActionOf(id);
	return [{ label: label ?? text, shortcut: keys?.[0], onSelect: () => runWindowAction(app, id) }];
}

const when = (isOffered: boolean, ...entries: readonly MenuEntry[]): readonly MenuEntry[] => (isOffered ? entries : []);

export function mainMenu(app: AppController, run: RunController): MenuSections {
	const isFreePlay = run.plan.freePlay !== undefined;
	const otherKind = isFreePlay ? strings.freePlay.playScenario : strings.freePlay.title;
	const help = [...actionEntry(app, "help", labels.manual), ...actionEntry(app, "shortcuts", labels.showKeys)];
	return [
		[
			...actionEntry(app, "showWhatIf"),
			...actionEntry(app, "measure", `${strings.measure.title}…`),
			...actionEntry(app, "findFailure", `${strings.search.title}…`),
			...actionEntry(app, "showBranches", labels.branches),
		],
		[
			...when(isFreePlay || canPlayFreely(run), ...actionEntry(app, "switchMode", otherKind)),
			...actionEntry(app, "showGuide", labels.aboutLab),
			{ label: labels.thisRun, entries: [thisRunEntries(app, run)] },
		],
		[
			{ label: labels.appearance, entries: [textSizeEntries(), actionEntry(app, "toggleTheme")] },
			{ label: labels.help, entries: [help] },
		],
	];
}

function thisRunEntries(app: AppController, run: RunController): readonly MenuEntry[] {
	const { run: view } = run.state;
	// The editor would close a lesson or the marking.
	const canEdit = app.state.lesson === null && app.state.page !== "marking";
	const copySeed = (): void => void app.messages.copy(String(view.seed), { confirmation: strings.run.seedCopied });
	return [
		...actionEntry(app, "save", strings.sessionFile.save),
		...when(canEdit, {
			label: strings.editor.keepScenario,
			onSelect: () => void app.editors.keepScenario(view),
		}),
		{ label: strings.run.changeSeed, onSelect: () => void offerNextSeed(app, run) },
		{ label: strings.run.copySeed(view.seed), onSelect: copySeed },
		...when(canAdvance(view), ...actionEntry(app, "endRun", strings.run.end)),
	];
}

/** Opens the new-run dialog with this run's settings and the next seed. */
async function offerNextSeed(app: AppController, run: RunController): Promise<void> {
	const setup = await app.attempt(app.client.call("runs.setup", { runId: run.id }));
	if (setup === undefined) return;
	const { untilUs, ...others } = setup;
	app.openDialog({
		kind: "newRun",
		lab: run.plan.labId,
		sourceId: run.id,
		seed: run.state.run.seed + 1,
		...others,
		...(untilUs === null ? {} : { untilUs }),
	});
}

export function moreMenu(app: AppController, run: RunController): MenuSections {
	const { node, link } = moreTools(run.plan);
	const toolEntry = (tool: ActionTool): MenuEntry => ({
		label: tool.label,
		shortcut: tool.key,
		onSelect: () => run.selection.arm(tool),
	});
	const network = networkActions(run.plan).map(({ label, line = "" }) => ({
		label,
		onSelect: () => void run.command(line),
	}));
	return [
		node.map(toolEntry),
		[...link.map(toolEntry), ...network],
		actionEntry(app, "palette", strings.faultTools.typeCommand),
	];
}

export function goToMenu(app: AppController, run: RunController): MenuSections {
	const { run: view, mode, cursorUs, pinnedNotes } = run.state;
	const { transport, watch } = strings;
	const hasNoteStops = mode === "watching" && pinnedNotes.length > 0;
	const isLive = canAdvance(view) && mode !== "watching";
	const isBeforeLive = isLive && cursorUs !== null;
	const hasEnd = !isLive || !isEndless(view);
	return [
		[
			...actionEntry(app, "toStart"),
			...when(
				isBeforeLive || hasEnd,
				...actionEntry(app, "toEnd", isBeforeLive ? transport.toPresent : transport.toEnd),
			),
			...when(isBeforeLive && hasEnd, { label: transport.toEnd, onSelect: () => void run.goTo(view.untilUs) }),
		],
		[
			...actionEntry(app, "previousTurningPoint", hasNoteStops ? watch.previousNote : undefined),
			...actionEntry(app, "nextTurningPoint", hasNoteStops ? watch.nextNote : undefined),
			...actionEntry(app, "stepMessage"),
			...when(isLive, { label: transport.runUntil, entries: [runUntilEntries(app, run)] }),
		],
		[
			...actionEntry(app, "watch"),
			...actionEntry(app, "stopWatching"),
			...when(canBeResumed(view), { label: strings.run.continue, onSelect: () => void run.commands.resume() }),
		],
	];
}

function runUntilEntries(app: AppController, run: RunController): readonly MenuEntry[] {
	const { until } = strings.transport;
	const condition = (label: string, waitFor: WaitFor): MenuEntry => ({
		label,
		onSelect: () => void run.runUntil({ untilUs: null, waitFor }, label),
	});
	return [
		{ label: until.time, onSelect: () => app.openDialog({ kind: "untilTime" }) },
		condition(until.checkFails, { kind: "checkFails" }),
		condition(until.crash, { kind: "event", event: "nodeCrashed", node: null }),
		condition(until.drop, { kind: "event", event: "messageDropped", node: null }),
		...when(roleResolver.publishesLeadership(run.plan), condition(until.leader, { kind: "leader" })),
	];
}

/** Lists the main branch, the displayed one and the latest. The tab of the branches has all. */
export function branchMenu(app: AppController, run: RunController): MenuSections {
	const { run: view, branches, branchSummaries } = run.state;
	const actions = [
		...actionEntry(app, "newBranch"),
		...actionEntry(app, "showBranches", labels.showBranches),
		{ label: strings.comparison.compareBranches, onSelect: () => void compareBranches(app, run) },
	];
	const latestFirst = branches.map(({ branch }) => branch).toSorted((a, b) => b - a);
	const listed = [...new Set([view.branch, ...latestFirst.slice(-1), ...latestFirst])]
		.slice(0, menuEntriesMax - actions.length)
		.toSorted((a, b) => a - b);
	// The list comes last, because it arrives after the menu has opened, and must move no item.
	return [
		actions,
		listed.map((branch) => ({
			label: nameBranch(branch, branchSummaries),
			isChosen: branch === view.branch,
			onSelect: () => branch !== view.branch && void openBranch(app, run, branch),
		})),
	];
}

async function compareBranches(app: AppController, run: RunController): Promise<void> {
	const { session, branch: shownBranch } = run.state.run;
	await run.panels.refreshBranches();
	const [other, ...furtherOthers] = run.state.branches.filter(({ branch }) => branch !== shownBranch);
	if (other !== undefined && furtherOthers.length === 0) await app.beside.open(session, other.branch);
	// The user selects one of several branches, or another session.
	else runWindowAction(app, "showBranches");
}
