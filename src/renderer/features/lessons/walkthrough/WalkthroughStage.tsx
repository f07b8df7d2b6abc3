/** The cluster at the current moment of a walkthrough, with its arrows, and with the changed nodes marked. */
import { type ReactElement, useEffect, useMemo, useState } from "react";
import type { WalkthroughScene } from "../../../../application/drawing/topology/walkthrough-layout.ts";
import type { FactEntry } from "../../../../shared/projection/latest-facts.ts";
import { useStore } from "../../../state/store.ts";
import { captionPropsOf } from "../../../views/drawing/CaptionedDrawing.tsx";
import { NodesAndLinks } from "../../../views/drawing/ClusterDrawing.tsx";
import { captionsByName } from "../../../views/registry.ts";
import type { CaptionSource, Captions } from "../../../views/view.ts";
import type { RunController } from "../../explore/state/run-controller.ts";
import { useLessonState } from "../context.ts";
import { LessonText } from "../LessonText.tsx";
import { type Walk, walkTimeUs } from "../state/walk.ts";
import { walkthroughStrings as labels } from "../strings/walkthrough.ts";
import { describeMoment, uninvolvedNames } from "./scene.ts";

type Facts = readonly FactEntry[];

/** The facts just before the walkthrough, and at each moment. They are read at once, so that none lags behind its arrows. */
function useFactsOfMoments(
	run: RunController,
	{ startUs, moments }: Walk,
	source: CaptionSource | undefined,
): readonly Facts[] {
	const [facts, setFacts] = useState<readonly Facts[]>([]);
	useEffect(() => {
		if (source === undefined) return;
		const cancellation = new AbortController();
		const { signal } = cancellation;
		const names = source.factNames.map((name) => run.plan.names.indexOf(name)).filter((name) => name >= 0);
		const read = async (): Promise<void> => {
			const loaded: Facts[] = [];
			for (const atUs of [Math.max(0, startUs - 1), ...moments.map((moment) => moment.atUs)])
				loaded.push((await run.client.call("log.facts", { runId: run.id, atUs, names }, { signal })).entries);
			setFacts(loaded);
		};
		read().catch((error: unknown) => signal.aborted || run.fail(error));
		return () => cancellation.abort();
	}, [run, startUs, moments, source]);
	return facts;
}

const lookOf = (captions: Captions | undefined, node: number): string =>
	[captions?.byNode.get(node)?.text, captions?.leaders?.has(node), captions?.dimmed?.has(node)].join();

export function WalkthroughStage({ run, walk }: { readonly run: RunController; readonly walk: Walk }): ReactElement {
	const { block, moments, index } = walk;
	const atUs = walkTimeUs(walk);
	const [legendList, setLegendList] = useState<HTMLElement | null>(null);
	const isClassView = useLessonState((state) => state.classPage !== null);
	const source = captionsByName.get(block.view);
	const facts = useFactsOfMoments(run, walk, source);
	const cluster = useStore(run.store, ({ shown }) => shown?.view);
	const scene = useMemo(() => describeMoment(moments, index), [moments, index]);
	const hide = useMemo(
		() => (block.drawsOnlyInvolved ? uninvolvedNames(run.plan, moments) : block.hide),
		[run, block, moments],
	);
	// The first entry is before the first moment.
	const captionsByMoment = useMemo(
		() =>
			facts.map((entries) =>
				(source?.readForLesson ?? source?.read)?.(captionPropsOf(run, { atUs, facts: entries, cluster })),
			),
		[facts, source, run, atUs, cluster],
	);
	const captions = captionsByMoment[index + 1];
	const changed = run.plan.nodes.filter(
		(_, node) =>
			lookOf(captions, node) !== lookOf(captionsByMoment[index], node) ||
			scene.tags.some((tag) => tag.node === node && tag.timerRatio === null),
	);
	return (
		<>
			<header className={isClassView ? "stage-head walk-head" : "hidden-visually"} aria-live="polite">
				<h3>
					<LessonText text={walk.sentences[index] ?? ""} blockIndex={0} isInline />
				</h3>
				<SceneDescription run={run} scene={scene} />
			</header>
			<figure className="stage-view is-walkthrough">
				{(source === undefined || captions !== undefined) && (
					<NodesAndLinks
						run={run}
						highlight={changed.map(({ name }) => name)}
						hide={hide}
						isInteractive={false}
						legendList={legendList}
						captions={captions}
						otherCaptions={captionsByMoment}
						walkthrough={scene}
					/>
				)}
			</figure>
			<ul ref={setLegendList} className="lesson-legend" />
		</>
	);
}

/** For screen readers. */
function SceneDescription({
	run,
	scene,
}: {
	readonly run: RunController;
	readonly scene: WalkthroughScene;
}): ReactElement {
	const nameOf = (node: number): string => run.plan.nodes[node]?.name ?? "";
	const lines = [
		...scene.arrows.flatMap(({ from, to, label, state, isEarlier }) =>
			isEarlier ? [] : [labels.arrow(nameOf(from), nameOf(to), label, state)],
		),
		...scene.tags.flatMap(({ node, label }) => (label === "" ? [] : [`${nameOf(node)}: ${label}`])),
	];
	return <p className="hidden-visually">{lines.join(". ")}</p>;
}
